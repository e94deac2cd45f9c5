package io.jarnetes.backup.export;

import io.jarnetes.backup.InspectException;
import io.jarnetes.backup.salvage.Provenance;
import io.jarnetes.backup.values.RegistryNames;
import io.jarnetes.etcd.access.reader.Pair;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Takes or leaves out each object that a request covers, and notes why. */
final class Chosen {
    private static final String GENERATED = "left out, because controllers create them";
    private static final String LOST = "lost, but of a type that controllers usually create";

    private final Lookup lookup;
    private final Request request;
    private final Notes notes;
    private final String namedType;
    private final Map<String, Item> seen = new TreeMap<>();
    private final Set<String> namespacesWithPods = new HashSet<>();
    private final Map<String, Item> items = new TreeMap<>();
    private String namedKey = "";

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

    /** Records the object that the user has named. */
    void name(Item item) {
        namedKey = item.key();
    }

    Map<String, Item> items() {
        return items;
    }

    /** The objects that were taken or left out. */
    List<Item> seen() {
        return List.copyOf(seen.values());
    }

    boolean hasSeen(Item item) {
        return seen.containsKey(item.key());
    }

    /** An object's namespace or CRD, if that is exported. */
    @Nullable Item containerOf(Item item) {
        Item namespace = items.get(lookup.key(Item.NAMESPACES, "", item.place().namespace()));
        return namespace != null
                ? namespace
                : items.get(lookup.key(Item.CRDS, "", item.place().type()));
    }

    /** Takes an object unless a rule leaves it out. */
    void offer(Item item) {
        if (hasSeen(item)) {
            return;
        }
        String reason = reasonToLeaveOut(item);
        if (reason == null) {
            take(item);
        } else {
            note(reason, item);
        }
        if (isUnwantedSecret(item) && item.place().name().startsWith("sh.helm.release.")) {
            notes.add("Helm keeps its releases in Secrets, and won't know them without --secrets");
        }
    }

    /** Offers an object of a namespace or CRD. */
    void offerContent(Item container, Item item) {
        if (container.is(Item.CRDS) && !request.folder()) {
            leaveOut(
                    "left out without --output-dir, because one call of kubectl can't apply a CRD with its objects",
                    item);
        } else {
            offer(item);
        }
    }

    void leaveOut(String reason, Item item) {
        if (!hasSeen(item)) {
            note(isGenerated(item) ? GENERATED : reason, item);
        }
    }

    private void note(String reason, Item item) {
        seen.put(item.key(), item);
        if (reason.equals(GENERATED) || !lookup.isOfCluster(item.key())) {
            notes.count(reason, item.place().type());
        } else {
            notes.name(reason, item);
        }
    }

    boolean isGenerated(Item item) {
        String reason = reasonToLeaveOut(item);
        return GENERATED.equals(reason) || LOST.equals(reason);
    }

    boolean isWanted(Item item) {
        return reasonToLeaveOut(item) == null;
    }

    private boolean isUnwantedSecret(Item item) {
        return item.is("secrets") && !request.secrets() && !item.is(namedType);
    }

    private @Nullable String reasonToLeaveOut(Item item) {
        if ((Generated.byType(item) && !item.is(namedType)) || Generated.byName(item)) {
            return GENERATED;
        }
        if (!lookup.isOfCluster(item.key())) {
            return "left out, because they lie outside of " + lookup.registry().names().root();
        }
        if (isUnwantedSecret(item)) {
            return "left out without --secrets";
        }
        ObjectNode object = lookup.object(item);
        if (object == null) {
            return lookup.pair(item) == null && Generated.probably(item) ? LOST : null;
        }
        return reasonInValue(item, object);
    }

    private @Nullable String reasonInValue(Item item, ObjectNode object) {
        if (Generated.byController(item, object, lookup) && !isAwaitedByPod(item)) {
            return GENERATED;
        }
        if (Hooks.isForAnotherEvent(item, object, lookup)) {
            return "left out, because they are hooks for a deletion, rollback, failure or test";
        }
        if (item.runsOnce() && isCreatedLater(item)) {
            return "left out, because they began after that revision and would run again";
        }
        if (!item.key().equals(namedKey) && Finished.isKnown(item, object, lookup)) {
            return "left out unless you export each by name, because they had finished and would run again";
        }
        if (request.revision() == 0 && item.is(Item.VOLUMES) && Volumes.isErased(item, lookup)) {
            return "left out, because their storage was deleted with them";
        }
        // A lost namespace or CRD must come back before its content can.
        boolean needed = item.isContainer() && lookup.isGoneOrGoing(item);
        return Generated.byOperator(item, object) && !request.owned() && !needed
                ? "left out without --owned, because an operator owns them"
                : null;
    }

    /** A deleted object at the requested revision, or else as it was before its deletion. */
    Item asRequested(Item last) {
        return request.revision() > 0 ? last.at(request.revision()) : lookup.intact(last);
    }

    private boolean isCreatedLater(Item item) {
        Pair pair = request.deletedSince() > 0 ? lookup.pair(item) : null;
        return pair != null && pair.created() > request.deletedSince();
    }

    /** Pods are refused until a controller creates this account. Their keys are offered first. */
    private boolean isAwaitedByPod(Item item) {
        return request.folder()
                && item.isDefaultAccount()
                && namespacesWithPods.contains(item.place().namespace());
    }

    /** Takes an object that the user has named. */
    void take(Item item) {
        seen.put(item.key(), item);
        Item usable = usable(item);
        if (usable == null) {
            return;
        }
        items.put(item.key(), usable);
        if (item.is("pods")) {
            namespacesWithPods.add(item.place().namespace());
        }
        if (isCreatedLater(usable)) {
            notes.name("included, though they were created after that revision", item);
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
        while (!request.uncertain() && !lookup.provenance(pair).certain()) {
            if (lookup.provenance(pair).doubt() == Provenance.Doubt.DAMAGED) {
                notes.fail(item, "the value of %s is on a damaged page".formatted(item.name()));
            }
            item = lookup.previous(item);
            pair = lookup.pair(item);
            if (pair == null) {
                notes.name(
                        "left out without --uncertain, because they may never have been stored",
                        item);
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
            describe(item, lookup.provenance(pair));
        }
        return true;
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
