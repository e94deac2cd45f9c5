package io.jarnetes.etcd.storage.membership;

import io.jarnetes.etcd.raft.message.ConfChange;
import io.jarnetes.etcd.storage.v2store.V2Error;
import io.jarnetes.etcd.storage.v2store.V2Exception;
import io.jarnetes.etcd.storage.v2store.V2Store;
import java.util.List;

/**
 * The membership as members of etcd 3.4 and 3.5 keep it in the v2 store, below {@code /0}.
 *
 * <p>Each change raises the store's index exactly as often as upstream does. Clients use that index
 * for comparisons, and all members must agree on it.
 */
public final class V2Membership {
    static final String MEMBERS = "/0/members";
    static final String REMOVED = "/0/removed_members";
    static final String VERSION = "/0/version";

    private final V2Store store;

    public V2Membership(V2Store store) {
        this.store = store;
    }

    private static String path(long id) {
        return MEMBERS + "/" + Long.toHexString(id);
    }

    /** Applies a change that the member has accepted, unless it doesn't fit this store. */
    public void change(ConfChange change) {
        V2Snapshot now = V2Snapshot.of(store);
        if (!new Roster(now.byId(), now.removed(), Integer.MAX_VALUE).allows(change)) {
            return;
        }
        long id = change.nodeId();
        Member before = now.byId().getOrDefault(id, new Member(id));
        switch (change.type()) {
            case ADD_NODE, ADD_LEARNER_NODE -> {
                if (MemberJson.isPromote(change.context())) {
                    update(before.promoted());
                } else {
                    add(MemberJson.decode(change.context()));
                }
            }
            case REMOVE_NODE -> remove(id);
            case UPDATE_NODE ->
                    update(before.withPeerUrls(MemberJson.decode(change.context()).peerUrls()));
        }
    }

    void add(Member member) {
        String path = path(member.id()) + "/raftAttributes";
        store.create(path, false, raftAttributes(member), false, V2Store.Ttl.FOREVER);
    }

    private void update(Member member) {
        String path = path(member.id()) + "/raftAttributes";
        store.update(path, raftAttributes(member), V2Store.Ttl.FOREVER);
    }

    private static String raftAttributes(Member member) {
        StringBuilder json = new StringBuilder("{");
        MemberJson.raftAttributes(json, member);
        return json.append('}').toString();
    }

    private void remove(long id) {
        store.delete(path(id), true, true);
        markRemoved(id);
    }

    void markRemoved(long id) {
        String path = REMOVED + "/" + Long.toHexString(id);
        store.create(path, false, "", false, V2Store.Ttl.FOREVER);
    }

    /** Stores the attributes that a member published; does nothing if it was removed. */
    public void attributes(long id, String name, List<String> clientUrls) {
        try {
            store.get(path(id), false);
        } catch (V2Exception e) {
            if (e.error() == V2Error.KEY_NOT_FOUND) {
                return;
            }
            throw e;
        }
        Member member = new Member(id).withAttributes(name, clientUrls);
        String json = MemberJson.attributes(member);
        store.set(path(id) + "/attributes", false, json, V2Store.Ttl.FOREVER);
    }

    /** Stores the cluster's version. */
    public void version(String version) {
        store.set(VERSION, false, version, V2Store.Ttl.FOREVER);
    }
}
