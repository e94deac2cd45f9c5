package io.jarnetes.etcd.storage.membership;

import io.jarnetes.etcd.storage.v2store.NodeView;
import io.jarnetes.etcd.storage.v2store.V2Error;
import io.jarnetes.etcd.storage.v2store.V2Exception;
import io.jarnetes.etcd.storage.v2store.V2Store;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The membership in a .snap file, which holds etcd's v2 store. 3.5 takes the members from it at
 * start, 3.6 only parses it.
 *
 * @param members the members, by id
 * @param removed the ids of removed members
 * @param version the cluster's version, or null
 */
public record V2Snapshot(List<Member> members, Set<Long> removed, @Nullable String version) {
    /** The store's directory for the membership. */
    private static final String CLUSTER = "/0";

    /** The store's directory for clients' keys. */
    private static final String KEYS = "/1";

    /** A snapshot of only the membership, sorted. */
    public static V2Snapshot of(
            Collection<Member> members, Collection<Long> removed, @Nullable String version) {
        List<Member> sorted =
                members.stream()
                        .sorted(Comparator.comparing(Member::id, Long::compareUnsigned))
                        .toList();
        return new V2Snapshot(sorted, Set.copyOf(removed), version);
    }

    /** An empty store with the directories that every member has. */
    public static V2Store newStore() {
        return new V2Store(InstantSource.system(), CLUSTER, KEYS);
    }

    /** The membership in a store. */
    public static V2Snapshot of(V2Store store) {
        Map<Long, Member> members = new TreeMap<>(Long::compareUnsigned);
        for (NodeView node : children(store, V2Membership.MEMBERS)) {
            long id = id(node);
            members.put(id, member(id, node));
        }
        Set<Long> removed = new TreeSet<>();
        children(store, V2Membership.REMOVED).forEach(node -> removed.add(id(node)));
        NodeView found = find(store, V2Membership.VERSION);
        String version = found == null ? null : found.value();
        return of(members.values(), removed, version == null || version.isEmpty() ? null : version);
    }

    Map<Long, Member> byId() {
        return members.stream().collect(Collectors.toMap(Member::id, Function.identity()));
    }

    /** The v2 store's JSON. */
    public byte[] encode() {
        V2Store store = newStore();
        V2Membership membership = new V2Membership(store);
        for (Member member : members) {
            membership.add(member);
            if (member.started()) {
                membership.attributes(member.id(), member.name(), member.clientUrls());
            }
        }
        new TreeSet<>(removed).forEach(membership::markRemoved);
        if (version != null) {
            membership.version(version);
        }
        return store.save();
    }

    /**
     * Reads the v2 store's JSON.
     *
     * @throws IllegalArgumentException if it isn't a v2 store's JSON
     */
    public static V2Snapshot decode(byte[] json) {
        V2Store store = newStore();
        store.recover(json);
        try {
            return of(store);
        } catch (V2Exception | NumberFormatException e) {
            throw new IllegalArgumentException("the v2 store has a damaged membership", e);
        }
    }

    /** Whether the v2 store's JSON has keys of clients. */
    public static boolean holdsKeys(byte[] json) {
        V2Store store = newStore();
        store.recover(json);
        return !children(store, KEYS).isEmpty();
    }

    private static long id(NodeView node) {
        String path = node.key();
        return Long.parseUnsignedLong(path.substring(path.lastIndexOf('/') + 1), 16);
    }

    private static Member member(long id, NodeView node) {
        Member member = new Member(id);
        // The attributes come first in the order of names; raftAttributes come later and take
        // precedence.
        for (NodeView part : node.nodes()) {
            String json = part.value();
            if (json != null && !json.isEmpty()) {
                member =
                        MemberJson.merge(
                                member, MemberJson.tree(json.getBytes(StandardCharsets.UTF_8)));
            }
        }
        return member;
    }

    private static List<NodeView> children(V2Store store, String path) {
        NodeView node = find(store, path);
        return node == null ? List.of() : node.nodes();
    }

    private static @Nullable NodeView find(V2Store store, String path) {
        try {
            return store.get(path, true).node();
        } catch (V2Exception e) {
            if (e.error() == V2Error.KEY_NOT_FOUND) {
                return null;
            }
            throw e;
        }
    }
}
