package io.jarnetes.backup.export;

import io.jarnetes.backup.registry.Registry;
import io.jarnetes.backup.salvage.Provenance;
import io.jarnetes.etcd.access.reader.Pair;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Offers the objects that were deleted after a revision, and names those deleted before it. */
record Deleted(Lookup lookup, Chosen chosen, Notes notes) {
    void offerSince(Predicate<Item> scope, long since) {
        Registry registry = lookup.registry();
        Set<String> written = new TreeSet<>();
        Map<String, Long> firstDeletions = new HashMap<>();
        registry.store()
                .replay(
                        since,
                        registry.newest(),
                        write -> {
                            written.add(write.after().key());
                            if (write.after().deleted() && write.before() != null) {
                                firstDeletions.putIfAbsent(
                                        write.after().key(), write.after().revision());
                            }
                        });
        List<Item> items = written.stream().map(key -> lookup.item(key, since)).toList();
        Consumer<Item> offer =
                item ->
                        offerIfDeleted(
                                lookup.last(item.key()),
                                firstDeletions.getOrDefault(item.key(), 0L));
        Predicate<Item> content = item -> chosen.containerOf(item) != null;
        items.stream().filter(scope).forEach(offer);
        items.stream().filter(scope.negate().and(content)).forEach(offer);
        // A user may have named the revision of the deletion, and not the one before it.
        nameEarlier(content.or(scope.and(item -> item.revision() == since - 1)), since);
        if (lookup.isSalvaged()) {
            lookup.all(registry.newest()).stream()
                    .filter(scope.or(content))
                    .forEach(this::nameIfUndecided);
        }
    }

    private void offerIfDeleted(Item last, long firstDeletion) {
        boolean exists = lookup.exists(last.key());
        Item intact = lookup.intact(last);
        boolean gone = !exists || !intact.equals(last);
        if (firstDeletion > 0 && firstDeletion <= last.revision()) {
            recreated(lookup.intact(last.at(firstDeletion - 1)), intact, gone);
        } else if (gone) {
            chosen.offer(intact);
            doubt(last, !exists && isInferred(last));
        }
    }

    /** The first object has the data; a later one is often a controller's empty replacement. */
    private void recreated(Item first, Item last, boolean gone) {
        if (chosen.isGenerated(first)) {
            chosen.offer(gone ? last : first);
        } else if (gone) {
            chosen.offer(first);
            notes.name(
                    "deleted more than once, so the first counts; for the last, export",
                    withRevision(last));
        } else {
            nameRecreated(first);
        }
    }

    void nameRecreated(Item old) {
        notes.name(
                "left out, because they were created again; export each by name",
                withRevision(old));
    }

    private String withRevision(Item item) {
        return item.name() + " --rev " + revisionToRecommend(item);
    }

    /** The item's revision, or the last one before the deletion of its namespace or CRD began. */
    private long revisionToRecommend(Item item) {
        return Stream.of(
                        lookup.key(Item.NAMESPACES, "", item.place().namespace()),
                        lookup.key(Item.CRDS, "", item.place().type()))
                .mapToLong(key -> lookup.intact(lookup.item(key, item.revision())).revision())
                .filter(revision -> lookup.pair(item.at(revision)) != null)
                .min()
                .orElse(item.revision());
    }

    private void nameIfUndecided(Item item) {
        Pair pair = lookup.pair(item);
        if (pair != null
                && lookup.provenance(pair).mayBeDeleted()
                && !chosen.hasSeen(item)
                && !chosen.isGenerated(item)) {
            notes.name("left out, though they may have been deleted; export each by name", item);
        }
    }

    /** Names what went before a revision, as with {@code helm uninstall} before a namespace. */
    void nameEarlier(Predicate<Item> scope, long revision) {
        List<Item> earlier =
                lookup.deleted(scope.and(item -> item.revision() < revision)).stream()
                        .filter(item ->
                                !chosen.hasSeen(item) && lookup.pair(item.at(revision)) == null)
                        .filter(item -> !chosen.isGenerated(item))
                        .map(lookup::intact)
                        .sorted(Comparator.comparingLong(Item::revision))
                        .toList();
        earlier.stream().filter(item -> lookup.exists(item.key())).forEach(this::nameRecreated);
        List<Item> gone = earlier.stream().filter(item -> !lookup.exists(item.key())).toList();
        if (!gone.isEmpty()) {
            String heading =
                    "left out, because they were deleted earlier; --deleted-since %1$d exports them, and --rev %1$d the state before"
                            .formatted(revisionToRecommend(gone.getFirst()));
            gone.forEach(item -> notes.name(heading, item));
        }
        if (lookup.registry().deletions().isDenied()) {
            notes.add(
                    "objects that were deleted earlier aren't counted, because this user may not watch all keys");
        }
    }

    /** Whether the next write is a deletion whose real revision is lost. */
    boolean isInferred(Item item) {
        Pair deletion = new Pair(item.key(), null, 0, item.revision() + 1, 0, 0);
        return lookup.registry().deletions().last(item.key()) == deletion.revision()
                && lookup.provenance(deletion).origin() == Provenance.Origin.INFERRED;
    }

    void doubt(Item item, boolean doubtful) {
        if (doubtful && chosen.items().containsKey(item.key())) {
            notes.name("may have been deleted earlier, on purpose", item);
        }
    }
}
