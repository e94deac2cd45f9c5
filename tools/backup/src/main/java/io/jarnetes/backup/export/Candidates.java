package io.jarnetes.backup.export;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.backup.values.Ref;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.ReadException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Finds the objects that may depend on others, since etcd has no index of owners. */
final class Candidates {
    /** Up to this many UIDs, searching a value for each is faster than decoding it. */
    private static final int SEARCHED_UIDS = 32;

    private final Lookup lookup;
    private final Chosen chosen;
    private final Notes notes;
    private @Nullable List<Item> all;
    private boolean denied;

    Candidates(Lookup lookup, Chosen chosen, Notes notes) {
        this.lookup = lookup;
        this.chosen = chosen;
        this.notes = notes;
    }

    /** A token's Secret goes with its ServiceAccount. */
    static Stream<String> ownerUids(ObjectNode object) {
        return Stream.concat(
                object.at("/metadata/ownerReferences")
                        .valueStream()
                        .map(owner -> Ref.text(owner, "/uid")),
                Stream.of(
                        Ref.text(
                                object,
                                "/metadata/annotations/kubernetes.io~1service-account.uid")));
    }

    /** The present objects in a scope. */
    List<Item> existing(Predicate<Item> scope) {
        if (all == null) {
            all = list();
        }
        return all.stream().filter(scope).toList();
    }

    private List<Item> list() {
        try {
            return lookup.all(lookup.registry().newest());
        } catch (ReadException e) {
            e.rethrowUnlessDenied();
            denied = true;
            notes.add("dependents may be missing, because this user may not read all keys");
            return chosen.seen().stream()
                    .map(item -> item.place().namespace())
                    .distinct()
                    .flatMap(namespace -> lookup.existing(Item.CLAIMS, namespace).stream())
                    .toList();
        }
    }

    /** The present objects in a scope that have one of these owners, and possibly others. */
    List<Item> ownedBy(Set<String> uids, Predicate<Item> scope) {
        List<Item> existing = existing(scope);
        if (denied) {
            return existing;
        }
        long newest = lookup.registry().newest();
        Map<String, String> prefixes = new TreeMap<>();
        existing.forEach(item ->
                prefixes.merge(item.place().prefix(), item.key(), Candidates::commonPrefix));
        List<Item> found = new ArrayList<>();
        for (String prefix : prefixes.values()) {
            lookup.registry()
                    .store()
                    .values(
                            prefix,
                            "",
                            newest,
                            pair -> {
                                Item item = lookup.item(pair.key(), newest);
                                if (scope.test(item) && mayBeOwned(pair, uids)) {
                                    found.add(item);
                                }
                                return true;
                            });
        }
        return found;
    }

    private static String commonPrefix(String one, String other) {
        int end = Arrays.mismatch(one.toCharArray(), other.toCharArray());
        return end < 0 ? one : one.substring(0, end);
    }

    private boolean mayBeOwned(Pair pair, Set<String> uids) {
        if (!mayMention(pair.value(), uids)) {
            return false;
        }
        ObjectNode object = pair.value() == null ? null : lookup.object(pair);
        return object == null || ownerUids(object).anyMatch(uids::contains);
    }

    private static boolean mayMention(byte @Nullable [] value, Set<String> uids) {
        return value == null
                || uids.size() > SEARCHED_UIDS
                || StoredValues.encoding(value).encrypted()
                || uids.stream().anyMatch(new String(value, StandardCharsets.ISO_8859_1)::contains);
    }

    /** The deleted objects in a scope. Of a key with several, the one at a revision comes first. */
    List<Item> deleted(Predicate<Item> scope, long revision) {
        List<Item> found = new ArrayList<>();
        for (Item last : lookup.deleted(scope)) {
            Pair pair = lookup.pair(last);
            if (pair != null
                    && pair.created() > revision
                    && lookup.pair(last.at(revision)) != null) {
                found.add(last.at(revision));
            }
            found.add(last);
        }
        return found;
    }
}
