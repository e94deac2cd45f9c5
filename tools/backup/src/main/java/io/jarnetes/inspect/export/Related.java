package io.jarnetes.inspect.export;

import io.jarnetes.inspect.values.Ref;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Finds the objects that a request doesn't cover, but that matter for its recovery. */
final class Related {
    private final Lookup lookup;
    private final Chosen chosen;
    private final Notes notes;
    private final Map<String, Item> chosenByUid = new HashMap<>();
    private final Set<String> namespaces = new TreeSet<>();

    Related(Lookup lookup, Chosen chosen, Notes notes) {
        this.lookup = lookup;
        this.chosen = chosen;
        this.notes = notes;
    }

    void find() {
        for (Item item : chosen.items().values()) {
            // A namespace's export already has the dependents of its content.
            Item container = chosen.containerOf(item);
            if (!item.isContainer() && (container == null || container.is(Item.CRDS))) {
                field(item, "/metadata/uid")
                        .forEach(uid -> chosenByUid.put(uid.asString(""), item));
                namespaces.add(item.place().namespace());
            }
        }
        offerCollected();
        nameClaims();
        if (chosen.items().values().stream().anyMatch(item -> item.is("services"))) {
            nameWebhooks();
        }
    }

    /**
     * Offers what the garbage collector has deleted with an owner, such as a StatefulSet's PVCs.
     */
    private void offerCollected() {
        if (chosenByUid.values().stream().noneMatch(lookup::isGoneOrGoing)) {
            return;
        }
        for (Item last : lookup.deleted(this::mayBeDependent)) {
            Item item = chosen.asRequested(last);
            boolean collected =
                    owners(item)
                            .anyMatch(owner ->
                                    owner.revision() <= last.revision()
                                            && lookup.isGoneOrGoing(owner));
            if (collected && !lookup.exists(item.key())) {
                chosen.offer(item);
            } else if (collected && !chosen.isGenerated(item)) {
                new Deleted(lookup, chosen, notes).nameRecreated(item);
            }
        }
    }

    private boolean mayBeDependent(Item item) {
        return !chosen.hasSeen(item)
                && !Generated.byType(item)
                && (namespaces.contains("") || namespaces.contains(item.place().namespace()));
    }

    /** A backup from before the accident can't tell whether these went with their owner. */
    private void nameClaims() {
        for (String namespace : namespaces) {
            List<Item> claims = lookup.existing(Item.CLAIMS, namespace);
            for (Item claim : claims) {
                if (!chosen.hasSeen(claim)
                        && owners(claim).findAny().isPresent()
                        && !chosen.isGenerated(claim)) {
                    notes.name(
                            "if these PVCs went with their owner, export and apply them first",
                            claim);
                }
            }
            // The empty name comes first, and lists all namespaces if the user may read them.
            if (namespace.isEmpty() && !claims.isEmpty()) {
                return;
            }
        }
    }

    private Stream<Item> owners(Item item) {
        return field(item, "/metadata/ownerReferences")
                .flatMap(JsonNode::valueStream)
                .flatMap(owner -> Stream.ofNullable(chosenByUid.get(Ref.text(owner, "/uid"))));
    }

    private void nameWebhooks() {
        for (String kind : List.of("mutating", "validating")) {
            for (Item item : lookup.existing(kind + "webhookconfigurations", "")) {
                if (field(item, "/webhooks")
                        .flatMap(JsonNode::valueStream)
                        .anyMatch(this::needsChosenService)) {
                    notes.name(
                            "these call a Service of this export; if they refuse objects, set their failurePolicy to Ignore until its Pods run",
                            item);
                }
            }
        }
    }

    private boolean needsChosenService(JsonNode webhook) {
        JsonNode service = webhook.at("/clientConfig/service");
        String key =
                lookup.key("services", Ref.text(service, "/namespace"), Ref.text(service, "/name"));
        return chosen.items().containsKey(key)
                && !Ref.text(webhook, "/failurePolicy").equals("Ignore");
    }

    private Stream<JsonNode> field(Item item, String pointer) {
        JsonNode object = lookup.object(item);
        return object == null || object.at(pointer).isMissingNode()
                ? Stream.empty()
                : Stream.of(object.at(pointer));
    }
}
