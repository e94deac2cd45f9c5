package io.jarnetes.backup.export;

import io.jarnetes.backup.InspectException;
import io.jarnetes.backup.files.Revisions;
import io.jarnetes.backup.registry.Registry;
import io.jarnetes.backup.salvage.SalvageHint;
import io.jarnetes.backup.values.KeyText;
import io.jarnetes.backup.values.RegistryNames;
import io.jarnetes.etcd.access.reader.Pair;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the keys that a request covers, and the revision at which each was intact. */
final class Selection {
    private static final String CONTENT =
            "left out, because only ns/NAME has a namespace's content";

    private final Lookup lookup;
    private final Registry registry;
    private final Request request;
    private final Chosen chosen;
    private final Notes notes;
    private final Deleted deleted;

    Selection(Lookup lookup, Request request, Chosen chosen, Notes notes) {
        this.lookup = lookup;
        this.registry = lookup.registry();
        this.request = request;
        this.chosen = chosen;
        this.notes = notes;
        deleted = new Deleted(lookup, chosen, notes);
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
            deleted.offerSince(scope, request.deletedSince());
        } else {
            type(scope);
        }
        return false;
    }

    private void object(Item named) {
        chosen.name(named);
        if (request.deletedSince() > 0) {
            deleted.offerSince(
                    item -> item.key().equals(named.key()) || isInside(named, item),
                    request.deletedSince());
            return;
        }
        if (request.revision() == 0
                && lookup.isSalvaged()
                && named.isContainer()
                && lookup.isGoneOrGoing(named)) {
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
                    .forEach(each -> chosen.offerContent(item, each));
            deleted.nameEarlier(each -> isInside(item, each), item.revision());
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
        if (!lookup.isGoneOrGoing(last)) {
            predecessor(last);
            return last;
        }
        if (registry.lastIntact(key, last.revision()) == 0) {
            if (lookup.exists(key) && !last.isContainer()) {
                // A PVC in use can be Terminating for weeks, and its disk can still be saved.
                return last;
            }
            throw new InspectException(
                    "the deletion of %s began before revision %d, where the history begins; use an earlier backup, or --rev %d for what was left then, which also saves the disks that the deletion would still erase%s"
                            .formatted(
                                    KeyText.of(key),
                                    oldest,
                                    oldest,
                                    SalvageHint.forCompacted(registry.store())));
        }
        Item intact = lookup.intact(last);
        if (!lookup.isSalvaged()) {
            noteRevision(intact);
        }
        return intact;
    }

    private void noteRevision(Item intact) {
        notes.add(
                "this is %s at revision %d, before its deletion began"
                        .formatted(KeyText.of(intact.key()), intact.revision()));
    }

    private void predecessor(Item item) {
        Pair now = lookup.pair(item);
        long deletion =
                now == null || now.created() <= registry.oldest()
                        ? 0
                        : registry.deletions().last(item.key());
        if (deletion > 0) {
            notes.add(
                    "an earlier %s was deleted %s revision %d; --rev %d exports that one"
                            .formatted(
                                    KeyText.of(item.key()),
                                    lookup.isSalvaged() ? "by about" : "at",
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
            if (lookup.isSalvaged() && lookup.isGoneOrGoing(crd)) {
                salvageContent(lookup.intact(crd), scope, chosen::offer);
                return;
            }
            revision = crd.revision() == 0 ? revision : lastIntact(crd.key()).revision();
        }
        List<Item> all = lookup.all(revision);
        all.stream().filter(scope).forEach(chosen::offer);
        Set<Item> lost =
                chosen.items().values().stream()
                        .filter(item -> item.is(Item.NAMESPACES) && lookup.isGoneOrGoing(item))
                        .collect(Collectors.toSet());
        for (Item item : all) {
            Item container = chosen.containerOf(item);
            if (container != null && container.is(Item.CRDS)) {
                chosen.offerContent(container, item);
            } else if (container != null && lost.contains(container)) {
                chosen.leaveOut(CONTENT, item);
            } else if (container != null) {
                notes.count(CONTENT, item.place().type());
            }
        }
        deleted.nameEarlier(scope, revision);
    }

    private void salvage(Item named) {
        Item container = lookup.intact(lookup.last(named.key()));
        // Export makes up for a lost Namespace.
        if (lookup.pair(container) != null || container.is(Item.CRDS)) {
            chosen.take(container);
        }
        salvageContent(
                container,
                item -> isInside(container, item),
                item -> chosen.offerContent(container, item));
    }

    /**
     * A history with gaps may have no revision with the whole content. So this takes the last value
     * of each key, unless the key is known to have gone while the container was intact.
     */
    private void salvageContent(Item container, Predicate<Item> scope, Consumer<Item> taker) {
        Pair pair = lookup.pair(container);
        List<Item> live = lookup.all(registry.newest()).stream().filter(scope).toList();
        // A container with content and without a deletion is only lost.
        long intactUntil = container.revision() == 0 && !live.isEmpty() ? registry.newest() : 0;
        boolean exact = false;
        if (pair != null && !Registry.isTerminating(lookup.object(container))) {
            Pair next =
                    lookup.pair(
                            container.at(Math.min(container.revision() + 1, registry.newest())));
            exact =
                    lookup.provenance(pair).revisionKnown()
                            && (next == null || lookup.provenance(next).revisionKnown())
                            && !lookup.provenance(pair).mayBeOutdated()
                            && !deleted.isInferred(container);
            intactUntil = exact ? container.revision() : pair.revision() - 1;
        }
        if (exact) {
            noteRevision(container);
        }
        live.stream().map(lookup::intact).forEach(taker);
        for (Item last : lookup.deleted(scope)) {
            if (last.revision() >= intactUntil && !lookup.exists(last.key())) {
                taker.accept(lookup.intact(last));
                boolean withContainer =
                        exact
                                || Registry.isTerminating(
                                        lookup.object(container.at(last.revision())));
                deleted.doubt(last, !withContainer || deleted.isInferred(last));
            }
        }
        deleted.nameEarlier(scope, intactUntil);
    }
}
