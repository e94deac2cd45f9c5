package io.jarnetes.etcd.server.apply;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.proto.etcdserverpb.Request;
import io.jarnetes.etcd.proto.membershippb.ClusterMemberAttrSetRequest;
import io.jarnetes.etcd.raft.message.ConfChange;
import io.jarnetes.etcd.storage.membership.DowngradeInfo;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.membership.MemberJson;
import io.jarnetes.etcd.storage.membership.MembershipException;
import io.jarnetes.etcd.storage.membership.RaftCluster;
import io.jarnetes.etcd.storage.membership.V2Membership;
import io.jarnetes.etcd.storage.membership.VersionNumbers;
import io.jarnetes.etcd.storage.v2store.V2Store;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Applies conf changes, and other entries about the membership. */
final class MembershipApplier {
    private static final String MEMBERS_PREFIX = "/0/members/";
    private static final String ATTRIBUTES = "/attributes";
    private static final String VERSION_PATH = "/0/version";

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final Stores stores;
    private final ApplyEvents events;
    private final Log log;
    private final @Nullable V2Membership v2;
    private boolean downgraded;

    MembershipApplier(Stores stores, ApplyEvents events, Log log) {
        this.stores = stores;
        this.events = events;
        this.log = log;
        V2Store store = stores.v2();
        v2 = store == null ? null : new V2Membership(store);
    }

    private RaftCluster cluster() {
        return stores.cluster();
    }

    /** The reason for refusing a change, or null if it can be made. */
    @Nullable MembershipException refusal(ConfChange change) {
        try {
            cluster().roster().validate(change);
            return null;
        } catch (MembershipException e) {
            return e;
        }
    }

    /**
     * Replays a change that was made before the restart. The v2 store needs it because it is only
     * in memory.
     */
    void replay(ConfChange change) {
        if (v2 != null) {
            v2.change(change);
        }
    }

    /** Makes a change that has no {@link #refusal}. */
    void apply(ConfChange change) {
        if (v2 != null) {
            v2.change(change);
        }
        long id = change.nodeId();
        switch (change.type()) {
            case ADD_NODE, ADD_LEARNER_NODE -> {
                if (MemberJson.isPromote(change.context())) {
                    cluster().promoteMember(id);
                    note("promote member", "promoted-member-id", Long.toHexString(id));
                } else {
                    add(change);
                }
            }
            case REMOVE_NODE -> remove(id);
            case UPDATE_NODE -> {
                List<String> urls = MemberJson.decode(change.context()).peerUrls();
                cluster().updateRaftAttributes(id, urls);
                note("updated member", "updated-remote-peer", id, urls, false);
            }
        }
        events.memberChanged(id, cluster().member(id));
    }

    private void remove(long id) {
        Member gone = cluster().member(id);
        cluster().removeMember(id);
        if (gone != null) {
            note("removed member", "removed-remote-peer", id, gone.peerUrls(), gone.learner());
        }
    }

    private void note(String message, String who, long id, List<String> urls, boolean learner) {
        note(
                message,
                who + "-id",
                Long.toHexString(id),
                who + (who.equals("added-peer") ? "-peer-urls" : "-urls"),
                urls,
                who + "-is-learner",
                learner);
    }

    private void note(String message, Object... pairs) {
        log.with(
                        "cluster-id",
                        Long.toHexString(cluster().clusterId()),
                        "local-member-id",
                        Long.toHexString(cluster().localId()))
                .info(message, pairs);
    }

    private void add(ConfChange change) {
        Member member = MemberJson.decode(change.context());
        if (member.id() != change.nodeId()) {
            throw new IllegalStateException(
                    "a conf change adds "
                            + Long.toHexString(change.nodeId())
                            + " but describes "
                            + Long.toHexString(member.id()));
        }
        cluster().addMember(member);
        note("added member", "added-peer", member.id(), member.peerUrls(), member.learner());
    }

    /** Applies a request about the membership; returns whether it was one. */
    boolean apply(InternalRaftRequest r) {
        if (r.hasClusterVersionSet()) {
            setVersion(r.getClusterVersionSet().getVer(), true);
        } else if (r.hasClusterMemberAttrSet()) {
            setAttributes(r.getClusterMemberAttrSet());
        } else if (r.hasDowngradeInfoSet()) {
            var set = r.getDowngradeInfoSet();
            cluster()
                    .setDowngradeInfo(
                            set.getEnabled()
                                    ? new DowngradeInfo(set.getVer(), true)
                                    : DowngradeInfo.NONE);
        } else {
            return false;
        }
        return true;
    }

    private void setAttributes(ClusterMemberAttrSetRequest set) {
        setAttributes(
                set.getMemberID(),
                set.getMemberAttributes().getName(),
                set.getMemberAttributes().getClientUrlsList());
    }

    private void setAttributes(long id, String name, List<String> clientUrls) {
        cluster().updateAttributes(id, name, clientUrls);
        if (v2 != null) {
            v2.attributes(id, name, clientUrls);
        }
        events.memberChanged(id, cluster().member(id));
    }

    /**
     * Replays a request that the database already includes. Databases of 3.5 don't store
     * attributes, so all that were set since the snapshot are set again, in order.
     */
    void replay(InternalRaftRequest r) {
        if (r.hasClusterMemberAttrSet()) {
            setAttributes(r.getClusterMemberAttrSet());
        } else if (r.hasClusterVersionSet()) {
            setVersion(r.getClusterVersionSet().getVer(), false);
        }
    }

    private void setVersion(String version, boolean fresh) {
        if (v2 != null) {
            v2.version(version);
        }
        if (!fresh) {
            // The entry is replayed, so the member stopped before it had taken the snapshot.
            downgraded |= version.equals(cluster().downgradeInfo().targetVersion());
            return;
        }
        String before = cluster().version();
        cluster().setVersion(version);
        if (before == null) {
            log.info("set initial cluster version", "cluster-version", shortened(version));
        } else if (!before.equals(version)) {
            log.info(
                    "updated cluster version", "from", shortened(before), "to", shortened(version));
        }
        log.info("enabled capabilities for version", "cluster-version", shortened(version));
        if (before != null && VersionNumbers.minor(version) < VersionNumbers.minor(before)) {
            log.info(
                    "Cluster version downgrade detected, forcing snapshot",
                    "prev-cluster-version",
                    before,
                    "new-cluster-version",
                    version);
            downgraded = true;
        }
    }

    /** Whether the cluster's version was lowered since the last call. */
    boolean takeDowngraded() {
        boolean was = downgraded;
        downgraded = false;
        return was;
    }

    private static String shortened(String version) {
        int patch = version.lastIndexOf('.');
        return patch > 0 ? version.substring(0, patch) : version;
    }

    /**
     * Applies the v2 requests with which members of etcd 3.4 and 3.5 store attributes and the
     * cluster version.
     *
     * @param fresh false for a replay, see {@link #replay}
     * @return whether it was one of these
     */
    boolean applyLegacy(Request request, boolean fresh) {
        if (!"PUT".equals(request.getMethod())) {
            return false;
        }
        String path = request.getPath();
        if (path.equals(VERSION_PATH)) {
            setVersion(request.getVal(), fresh);
        } else if (path.startsWith(MEMBERS_PREFIX) && path.endsWith(ATTRIBUTES)) {
            String id =
                    path.substring(MEMBERS_PREFIX.length(), path.length() - ATTRIBUTES.length());
            JsonNode attributes = JSON.readTree(request.getVal());
            List<String> urls = new ArrayList<>();
            attributes.path("clientURLs").forEach(url -> urls.add(url.asString("")));
            long member = Long.parseUnsignedLong(id, 16);
            setAttributes(member, attributes.path("name").asString(""), urls);
        } else {
            return false;
        }
        return true;
    }
}
