package io.jarnetes.inspect.export;

import io.jarnetes.etcd.ctl.reader.Pair;
import io.jarnetes.inspect.InspectException;
import io.jarnetes.inspect.salvage.Provenance;
import io.jarnetes.inspect.values.RegistryNames;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Takes or leaves out each object that a request covers, and notes why. */
final class Chosen {
    private static final String GENERATED = "left out, because controllers create them";

    private final Lookup lookup;
    private final Request request;
    private final Notes notes;
    private final String namedType;
    private final Set<String> seen = new HashSet<>();
    private final Map<String, Item> items = new TreeMap<>();

    Chosen(Lookup lookup, Request request, Notes notes) {
        this.lookup = lookup;
        this.request = request;
        this.notes = notes;
        String type = request.word().split("/", -1)[0];
        namedType =
                type.isEmpty()
                        ? ""
                        : lookup.registry()
                                .names()
                                .type(type)
                                .map(RegistryNames.Type::name)
                                .orElse("");
    }

    Map<String, Item> items() {
        return items;
    }

    boolean hasSeen(Item item) {
        return seen.contains(item.key());
    }

    /** Takes an object unless a rule leaves it out. */
    void offer(Item item) {
        if (!seen.add(item.key())) {
            return;
        }
        String reason = reasonToLeaveOut(item);
        if (reason == null) {
            take(item);
            return;
        }
        notes.count(reason, item.place().type());
        if (item.is("secrets") && item.place().name().startsWith("sh.helm.release.")) {
            notes.add("Helm keeps its releases in Secrets, and won't know them without --secrets");
        }
    }

    boolean isGenerated(Item item) {
        return GENERATED.equals(reasonToLeaveOut(item));
    }

    private @Nullable String reasonToLeaveOut(Item item) {
        if ((Generated.byType(item) && !item.is(namedType)) || Generated.byName(item)) {
            return GENERATED;
        }
        if (!lookup.isOfCluster(item.key())) {
            return "left out, because they lie outside of " + lookup.registry().names().root();
        }
        if (item.is("secrets") && !request.secrets() && !item.is(namedType)) {
            return "left out without --secrets";
        }
        ObjectNode object = lookup.object(item);
        if (object == null) {
            return lookup.pair(item) == null && Generated.probably(item)
                    ? "lost, but of a type that controllers usually create"
                    : null;
        }
        if (Generated.byController(item, object, lookup) && !isAwaitedByPod(item)) {
            return GENERATED;
        }
        if (request.deletedSince() > 0 && item.is(Item.VOLUMES) && Volumes.isErased(object)) {
            return "left out, because their storage was deleted with them";
        }
        return Generated.byOperator(item, object) && !request.owned()
                ? "left out without --owned, because an operator owns them"
                : null;
    }

    /** Pods are refused until a controller creates this account. Their keys are offered first. */
    private boolean isAwaitedByPod(Item item) {
        return request.folder()
                && item.isDefaultAccount()
                && items.values().stream()
                        .anyMatch(pod ->
                                pod.is("pods")
                                        && pod.place()
                                                .namespace()
                                                .equals(item.place().namespace()));
    }

    /** Takes an object that the user has named. */
    void take(Item item) {
        seen.add(item.key());
        Item usable = usable(item);
        if (usable != null) {
            items.put(item.key(), usable);
        }
    }

    /** The item, or an older one if its value is uncertain; null if none can be exported. */
    @Nullable Item usable(Item wanted) {
        Item item = wanted;
        Pair pair = lookup.pair(item);
        if (pair == null) {
            notes.fail(item, "no value of %s has survived".formatted(item.name()));
            return null;
        }
        while (!request.uncertain() && !provenance(pair).certain()) {
            item = lookup.previous(item);
            pair = lookup.pair(item);
            if (pair == null) {
                notes.count(
                        "left out without --uncertain, because they may never have been stored",
                        item.place().type());
                return null;
            }
        }
        if (!item.equals(wanted)) {
            notes.name("--uncertain exports a newer value, which may never have been stored", item);
        }
        return isReadable(item, pair) ? item : null;
    }

    private boolean isReadable(Item item, Pair pair) {
        try {
            if (lookup.content(pair).partial()) {
                notes.fail(item, item.name() + " lacks fields that this version doesn't know");
            }
        } catch (InspectException e) {
            notes.fail(item, String.valueOf(e.getMessage()));
            return false;
        }
        if (lookup.isSalvaged()) {
            describe(item, provenance(pair));
        }
        return true;
    }

    private Provenance provenance(Pair pair) {
        return Provenance.of(lookup.registry().store(), pair);
    }

    private void describe(Item item, Provenance provenance) {
        notes.name("from " + provenance.origin().text(), item);
        Provenance.Doubt doubt = provenance.doubt();
        if (doubt != null) {
            notes.name("uncertain, because %s".formatted(doubt.text()), item);
        }
        if (provenance.mayBeOutdated()) {
            notes.name("may be outdated, because later writes are lost", item);
        }
        if (provenance.mayBeDeleted()) {
            notes.name("may have been deleted, because later writes are lost", item);
        }
    }
}
