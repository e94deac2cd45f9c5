package io.jarnetes.backup.export;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Follows the selected objects to all that goes with them: an owner's dependents, a namespace's
 * content and a CRD's objects. It also passes through objects that are left out. What is lost is
 * offered. What still exists is only named, because a backup can't tell whether it went later.
 */
final class Cascade {
    private final Lookup lookup;
    private final Chosen chosen;
    private final Fate fate;
    private final Notes notes;
    private final Deleted deleted;
    private final Candidates candidates;
    private final Set<String> visited = new HashSet<>();
    private final Set<String> earlier = new HashSet<>();
    private final List<Item> unreadable = new ArrayList<>();
    private final List<Parent> next = new ArrayList<>();

    /** Objects that have outlived one parent. Another one may still take them. */
    private final Map<String, Item> alive = new TreeMap<>();

    /**
     * @param since the last revision before the deletion began, here or further up
     */
    private record Parent(Item item, boolean lost, long since) {}

    Cascade(Lookup lookup, Chosen chosen, Fate fate, Notes notes) {
        this.lookup = lookup;
        this.chosen = chosen;
        this.fate = fate;
        this.notes = notes;
        deleted = new Deleted(lookup, chosen, notes);
        candidates = new Candidates(lookup, chosen, notes);
    }

    void follow(Runnable checkStop) {
        Set<String> selected = Set.copyOf(chosen.items().keySet());
        for (Item item : chosen.seen()) {
            visited.add(item.key());
            // A namespace's export already has the dependents of its content.
            Item container = chosen.containerOf(item);
            if ((container == null || container.is(Item.CRDS))
                    && (selected.contains(item.key()) || matters(item))) {
                next.add(new Parent(item, fate.isLost(item), item.revision()));
            }
        }
        OptionalLong since = since(next);
        while (!next.isEmpty()) {
            List<Parent> parents = List.copyOf(next);
            next.clear();
            for (Parent parent : parents) {
                checkStop.run();
                content(parent, selected.contains(parent.item().key()));
            }
            dependents(parents);
        }
        since.ifPresent(
                revision -> deleted.nameEarlier(item -> earlier.contains(item.key()), revision));
        nameUndecided();
    }

    private boolean matters(Item item) {
        return lookup.isOfCluster(item.key()) && !item.is("events");
    }

    private boolean isNew(Item item) {
        return matters(item) && !visited.contains(item.key());
    }

    private static OptionalLong since(List<Parent> parents) {
        return parents.stream().filter(Parent::lost).mapToLong(Parent::since).min();
    }

    /**
     * @param selected whether the selection has dealt with its content, except what is yet to go
     */
    private void content(Parent parent, boolean selected) {
        Item item = parent.item();
        if (item.is("services") && parent.lost()) {
            // The API server deletes a Service's Endpoints, also those that a user wrote.
            String key = lookup.key("endpoints", item.place().namespace(), item.place().name());
            if (lookup.wasDeleted(key)) {
                reach(parent, lookup.last(key));
            }
        }
        if (!item.isContainer()) {
            return;
        }
        Predicate<Item> inside = each -> item.contains(each.place()) && isNew(each);
        if (parent.lost() && !selected) {
            candidates.deleted(inside, parent.since()).forEach(each -> reach(parent, each));
        }
        if (fate.isCurrent(item) && (parent.lost() || !selected)) {
            candidates.existing(inside).forEach(each -> reach(parent, each));
        }
    }

    private void dependents(List<Parent> parents) {
        Map<String, Parent> byUid = new HashMap<>();
        parents.forEach(parent -> byUid.put(Lookup.uid(lookup.object(parent.item())), parent));
        byUid.remove("");
        if (byUid.isEmpty()) {
            return;
        }
        Set<String> namespaces = new HashSet<>();
        byUid.values().forEach(parent -> namespaces.add(parent.item().place().namespace()));
        Predicate<Item> scope =
                item ->
                        isNew(item)
                                && (namespaces.contains("")
                                        || namespaces.contains(item.place().namespace()));
        List<Item> found = new ArrayList<>();
        since(parents).ifPresent(revision -> found.addAll(candidates.deleted(scope, revision)));
        found.addAll(candidates.ownedBy(byUid.keySet(), scope));
        for (Item item : found) {
            ObjectNode object = lookup.object(item);
            if (object != null) {
                Candidates.ownerUids(object)
                        .flatMap(uid -> Stream.ofNullable(byUid.get(uid)))
                        .forEach(parent -> reach(parent, item));
            } else if (parents.stream().anyMatch(parent -> mayTake(parent, item))) {
                unreadable.add(item);
            }
        }
    }

    private boolean mayTake(Parent parent, Item item) {
        return parent.lost()
                && !parent.item().isContainer()
                && item.revision() >= parent.since()
                && (!exists(item) || fate.isDoomed(parent.item().key()));
    }

    private boolean exists(Item last) {
        return last.revision() == lookup.registry().newest();
    }

    /**
     * @param last an object as it is now, or just before its deletion
     */
    private void reach(Parent parent, Item last) {
        if (!isNew(last)) {
            return;
        }
        if (exists(last) && !(parent.lost() && fate.isDoomed(last.key()))) {
            if (alive.put(last.key(), last) == null) {
                next.add(new Parent(last, false, last.revision()));
            }
        } else if (parent.lost() && last.revision() < parent.since()) {
            earlier.add(last.key());
        } else if (parent.lost()) {
            visited.add(last.key());
            offer(parent, last);
            next.add(
                    new Parent(
                            last, true, Math.min(parent.since(), lookup.intact(last).revision())));
        }
    }

    private void offer(Parent parent, Item last) {
        Item item = chosen.asRequested(last);
        if (lookup.pair(item) == null && lookup.pair(last) != null) {
            chosen.leaveOut("left out, because they didn't exist at that revision", last);
        } else if (!exists(last) && lookup.exists(last.key()) && !chosen.isGenerated(item)) {
            deleted.nameRecreated(item);
        } else if (parent.item().contains(item.place())) {
            chosen.offerContent(parent.item(), item);
        } else {
            chosen.offer(item);
        }
    }

    private void nameUndecided() {
        Predicate<Item> wanted = item -> isNew(item) && !chosen.isGenerated(item);
        alive.values().stream()
                .filter(wanted)
                .forEach(item ->
                        notes.name(
                                item.is(Item.CLAIMS)
                                        ? "if these PVCs went with their owner, export and apply them first"
                                        : "if these went with their owner, export them too",
                                item));
        unreadable.stream()
                .filter(item -> isNew(item) && chosen.isWanted(item))
                .forEach(item ->
                        notes.fail(
                                item,
                                "%s may belong to a deleted owner, but can't be read; `jarnetes registry get` says why"
                                        .formatted(item.name())));
    }
}
