package io.jarnetes.inspect.export;

import io.jarnetes.etcd.ctl.reader.Pair;
import io.jarnetes.inspect.InspectException;
import io.jarnetes.inspect.backup.Revisions;
import io.jarnetes.inspect.registry.Registry;
import io.jarnetes.inspect.salvage.Provenance;
import io.jarnetes.inspect.salvage.SalvageHint;
import io.jarnetes.inspect.values.KeyText;
import io.jarnetes.inspect.values.RegistryNames;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds the keys that a request covers, and the revision at which each was intact. */
final class Selection {
    private final Lookup lookup;
    private final Registry registry;
    private final Request request;
    private final Chosen chosen;
    private final Notes notes;

    Selection(Lookup lookup, Request request, Chosen chosen, Notes notes) {
        this.lookup = lookup;
        this.registry = lookup.registry();
        this.request = request;
        this.chosen = chosen;
        this.notes = notes;
    }

    /**
     * @return whether the request names one object, and not a type or all types
     */
    boolean run() {
        Revisions.require(registry.store(), request.revision());
        Revisions.require(registry.store(), request.deletedSince());
        if (request.word().contains("/")) {
            object(
                    lookup.item(
                            registry.key(request.word(), request.namespace(), request.revision()),
                            request.revision()));
            return true;
        }
        Predicate<String> filter = registry.filter(request.word(), request.namespace());
        Predicate<Item> scope = item -> filter.test(item.key());
        if (request.deletedSince() > 0) {
            deletedSince(scope);
        } else {
            type(scope);
        }
        return false;
    }

    private void object(Item named) {
        if (request.deletedSince() > 0) {
            deletedSince(item -> item.key().equals(named.key()) || isInside(named, item));
            return;
        }
        if (request.revision() == 0
                && lookup.isSalvaged()
                && named.isContainer()
                && isGoneOrGoing(named)) {
            salvage(named);
            return;
        }
        Item item = request.revision() == 0 ? lastIntact(named.key()) : named;
        if (lookup.pair(item) == null && request.revision() > 0) {
            throw registry.missing(item.key(), item.revision());
        }
        chosen.take(item);
        if (item.isContainer()) {
            lookup.all(item.revision()).stream()
                    .filter(each -> isInside(item, each))
                    .forEach(each -> content(item, each));
            deletedEarlier(each -> isInside(item, each), item.revision());
        }
    }

    /** Keys of other API servers count if their last folder has the namespace's name. */
    private static boolean isInside(Item container, Item item) {
        String name = "/" + item.place().name();
        return container.contains(item.place())
                || (container.is(Item.NAMESPACES)
                        && name.substring(0, name.lastIndexOf('/'))
                                .endsWith("/" + container.place().name()));
    }

    private void content(Item container, Item item) {
        if (container.is(Item.CRDS) && !request.folder()) {
            notes.count(
                    "left out without --output-dir, because one call of kubectl can't apply a CRD with its objects",
                    item.place().type());
        } else {
            chosen.offer(item);
        }
    }

    private Item lastIntact(String key) {
        Item last = lookup.last(key);
        long oldest = registry.oldest();
        if (last.revision() == 0) {
            String message = String.valueOf(registry.missing(key, 0).getMessage());
            throw new InspectException(
                    oldest == 1
                            ? message
                            : "%s (if it was deleted before revision %d, where the history begins, use an earlier backup)"
                                    .formatted(message, oldest));
        }
        if (registry.lastIntact(key, last.revision()) == 0) {
            throw new InspectException(
                    "the deletion of %s began before revision %d, where the history begins; use an earlier backup, or --rev %d for what was left then%s"
                            .formatted(
                                    KeyText.of(key),
                                    oldest,
                                    oldest,
                                    SalvageHint.forCompacted(registry.store())));
        }
        Item intact = lookup.intact(last);
        if (intact.revision() == registry.newest()) {
            predecessor(intact);
        } else if (!lookup.isSalvaged()) {
            notes.add(
                    "this is %s at revision %d, before its deletion began"
                            .formatted(KeyText.of(key), intact.revision()));
        }
        return intact;
    }

    private void predecessor(Item item) {
        Pair now = lookup.pair(item);
        long deletion =
                now == null || now.created() <= registry.oldest()
                        ? 0
                        : registry.deletions().last(item.key());
        if (deletion > 0) {
            notes.add(
                    "an earlier %s was deleted at revision %d; --rev %d exports that one"
                            .formatted(
                                    KeyText.of(item.key()),
                                    deletion,
                                    Math.max(
                                            registry.lastIntact(item.key(), deletion - 1),
                                            registry.oldest())));
        }
    }

    private void type(Predicate<Item> scope) {
        long revision = request.revision() > 0 ? request.revision() : registry.newest();
        String type =
                registry.names().type(request.word()).map(RegistryNames.Type::name).orElse("");
        if (request.revision() == 0 && type.contains(".")) {
            Item crd = lookup.last(lookup.key(Item.CRDS, "", type));
            if (lookup.isSalvaged() && isGoneOrGoing(crd)) {
                salvageContent(lookup.intact(crd), scope, chosen::offer);
                return;
            }
            revision = crd.revision() == 0 ? revision : lastIntact(crd.key()).revision();
        }
        List<Item> all = lookup.all(revision);
        all.stream().filter(scope).forEach(chosen::offer);
        for (Item item : all) {
            Item container = containerOf(item);
            if (container != null && container.is(Item.CRDS)) {
                content(container, item);
            } else if (container != null) {
                notes.count(
                        "left out, because only ns/NAME has a namespace's content",
                        item.place().type());
            }
        }
        deletedEarlier(scope, revision);
    }

    /** An object's namespace or CRD, if that is exported. */
    private @Nullable Item containerOf(Item item) {
        Item namespace =
                chosen.items().get(lookup.key(Item.NAMESPACES, "", item.place().namespace()));
        return namespace != null
                ? namespace
                : chosen.items().get(lookup.key(Item.CRDS, "", item.place().type()));
    }

    private void deletedSince(Predicate<Item> scope) {
        long since = request.deletedSince();
        Set<String> written = new TreeSet<>();
        registry.store()
                .replay(since, registry.newest(), write -> written.add(write.after().key()));
        List<Item> items = written.stream().map(lookup::last).toList();
        items.stream().filter(scope).forEach(this::offerIfDeleted);
        items.stream()
                .filter(item -> !scope.test(item) && containerOf(item) != null)
                .forEach(this::offerIfDeleted);
        // A user may have named the revision of the deletion, and not the one before it.
        deletedEarlier(
                item ->
                        containerOf(item) != null
                                || (scope.test(item) && item.revision() == since - 1),
                since);
    }

    private void offerIfDeleted(Item last) {
        boolean exists = lookup.exists(last.key());
        Item intact = lookup.intact(last);
        if (!exists || !intact.equals(last)) {
            chosen.offer(intact);
            doubtDeletion(last, !exists && isInferred(last));
            return;
        }
        long deletion = registry.deletions().last(last.key());
        if (deletion > request.deletedSince()) {
            Item old = lookup.intact(last.at(deletion - 1));
            if (chosen.isGenerated(old)) {
                chosen.offer(old);
            } else {
                notes.name(
                        "left out, because they were created again; export each by name with --rev",
                        old);
            }
        }
    }

    /** Names what went before a revision, as with {@code helm uninstall} before a namespace. */
    private void deletedEarlier(Predicate<Item> scope, long revision) {
        List<Item> earlier =
                lookup.deleted().stream()
                        .filter(item -> item.revision() < revision && scope.test(item))
                        .filter(item ->
                                !chosen.hasSeen(item) && lookup.pair(item.at(revision)) == null)
                        .filter(item -> !chosen.isGenerated(item))
                        .map(lookup::intact)
                        .sorted(Comparator.comparingLong(Item::revision))
                        .toList();
        for (Item item : earlier) {
            notes.name(
                    "left out, because they were deleted earlier; --deleted-since %1$d exports them, and --rev %1$d the state before"
                            .formatted(earlier.getFirst().revision()),
                    item);
        }
        if (registry.deletions().isDenied()) {
            notes.add(
                    "objects that were deleted earlier aren't counted, because this user may not watch all keys");
        }
    }

    private boolean isGoneOrGoing(Item item) {
        return !lookup.exists(item.key())
                || Registry.isTerminating(lookup.object(item.at(registry.newest())));
    }

    private void salvage(Item named) {
        Item container = lookup.intact(lookup.last(named.key()));
        // Export makes up for a lost Namespace.
        if (lookup.pair(container) != null || container.is(Item.CRDS)) {
            chosen.take(container);
        }
        salvageContent(
                container, item -> isInside(container, item), item -> content(container, item));
    }

    /**
     * A history with gaps may have no revision with the whole content. So this takes the last value
     * of each key, unless the key is known to have gone while the container was intact.
     */
    private void salvageContent(Item container, Predicate<Item> scope, Consumer<Item> taker) {
        Pair pair = lookup.pair(container);
        long intactUntil = 0;
        boolean exact = false;
        if (pair != null && !Registry.isTerminating(lookup.object(container))) {
            exact =
                    Provenance.of(registry.store(), pair).revisionKnown()
                            && !Provenance.of(registry.store(), pair).mayBeOutdated()
                            && !isInferred(container);
            intactUntil = exact ? container.revision() : pair.revision() - 1;
        }
        lookup.all(registry.newest()).stream().filter(scope).map(lookup::intact).forEach(taker);
        for (Item last : lookup.deleted()) {
            if (last.revision() >= intactUntil && scope.test(last) && !lookup.exists(last.key())) {
                taker.accept(lookup.intact(last));
                doubtDeletion(last, !exact || isInferred(last));
            }
        }
        deletedEarlier(scope, intactUntil);
    }

    /** Whether the next write is a deletion whose real revision is lost. */
    private boolean isInferred(Item item) {
        Pair deletion = new Pair(item.key(), null, 0, item.revision() + 1, 0, 0);
        return registry.deletions().last(item.key()) == deletion.revision()
                && Provenance.of(registry.store(), deletion).origin() == Provenance.Origin.INFERRED;
    }

    private void doubtDeletion(Item item, boolean doubtful) {
        if (doubtful && chosen.items().containsKey(item.key())) {
            notes.name("may have been deleted earlier, on purpose", item);
        }
    }
}
