package io.jarnetes.etcd.server.apply;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.proto.etcdserverpb.Request;
import io.jarnetes.etcd.raft.message.ConfChange;
import io.jarnetes.etcd.raft.message.ConfChangeType;
import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.storage.backend.Bucket;
import io.jarnetes.etcd.storage.backend.Meta;
import io.jarnetes.etcd.storage.membership.MembershipException;
import io.jarnetes.etcd.storage.v2store.V2Store;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies committed entries in order, each once. Entries up to the database's consistent index are
 * already applied; when they are replayed, they only rebuild what the database lacks, such as the
 * v2 store.
 */
public final class Applier {
    private final Stores stores;
    private final ApplyEvents events;
    private final RequestApplier requests;
    private final MembershipApplier membership;
    private final AuthLog authLog;
    private final Set<Long> madeChanges;
    private ConfState confState;

    public Applier(
            Stores stores,
            Quota quota,
            ApplyEvents events,
            StartMembership start,
            ApplyRules rules,
            Log log) {
        this.stores = stores;
        this.events = events;
        this.confState = start.confState();
        this.madeChanges = start.madeChanges();
        this.authLog = new AuthLog(log);
        this.requests = new RequestApplier(stores, quota, events, rules, log);
        this.membership = new MembershipApplier(stores, events, log);
    }

    /** The configuration after the last applied conf change. */
    public ConfState confState() {
        return confState;
    }

    /**
     * Whether the entries since the last call have lowered the cluster's version. That calls for a
     * snapshot: an older program refuses to start if it reads of the newer version in the log.
     */
    public boolean takeDowngraded() {
        return membership.takeDowngraded();
    }

    /** Continues from a snapshot of the leader. */
    public void restored(ConfState state) {
        confState = state;
        requests.restored();
    }

    /**
     * Applies one entry.
     *
     * @throws RuntimeException if it can't be applied; the member must then stop
     */
    public void apply(Entry entry) {
        boolean fresh = entry.index() > stores.backend().consistentIndex();
        events.applying();
        switch (entry.type()) {
            case NORMAL -> normal(entry, fresh);
            case CONF_CHANGE -> confChange(entry, fresh);
            case CONF_CHANGE_V2 ->
                    throw new IllegalStateException(
                            "entry "
                                    + entry.index()
                                    + " is a joint conf change, which no version of etcd proposes");
        }
        if (fresh) {
            stores.backend().applied(entry.index(), entry.term());
            if (addsLearner(entry)) {
                // The verdict depends on --max-learners, which may differ after a restart. So it
                // must be in the database before a client hears of it.
                stores.commitAll();
            }
            events.applied(entry);
        }
    }

    private static boolean addsLearner(Entry entry) {
        return entry.type() == EntryType.CONF_CHANGE
                && ConfChange.unmarshal(entry.data()).type() == ConfChangeType.ADD_LEARNER_NODE;
    }

    private void normal(Entry entry, boolean fresh) {
        if (entry.data().length == 0) {
            events.termBegun();
            return;
        }
        InternalRaftRequest request = parse(entry.data());
        if (request == null) {
            legacy(entry, fresh);
        } else if (request.hasV2()) {
            legacy(request.getV2(), fresh);
        } else if (fresh) {
            request(request, entry.index());
        } else {
            membership.replay(request);
        }
    }

    private void request(InternalRaftRequest request, long index) {
        long id = request.getID() == 0 ? request.getHeader().getID() : request.getID();
        if (membership.apply(request)) {
            events.done(id, ApplyResult.DONE);
            return;
        }
        long began = System.nanoTime();
        RequestApplier.Outcome outcome = requests.apply(request, index);
        events.measured(
                RequestKinds.of(request),
                outcome.result().failure() != null,
                System.nanoTime() - began);
        if (outcome.result().failure() == null) {
            authLog.applied(request);
        }
        if (outcome.outOfSpace()) {
            events.outOfSpace(id, outcome.result());
        } else {
            events.done(id, outcome.result());
        }
    }

    private void legacy(Entry entry, boolean fresh) {
        try {
            legacy(Request.parseFrom(entry.data()), fresh);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(
                    "entry " + entry.index() + " is neither a v3 nor a v2 request", e);
        }
    }

    private void legacy(Request request, boolean fresh) {
        V2Store store = stores.v2();
        boolean done = membership.applyLegacy(request, fresh);
        events.done(
                request.getID(),
                done || store == null ? ApplyResult.DONE : V2Requests.apply(store, request));
    }

    /**
     * Parses a request. Returns null if it isn't one of API v3: a v2 request has a string in the
     * place of v3's header message.
     */
    private static @Nullable InternalRaftRequest parse(byte[] data) {
        try {
            InternalRaftRequest request = InternalRaftRequest.parseFrom(data);
            // Check the header first, because all present versions send one, and getAllFields is
            // slow: it builds a map.
            if (request.hasHeader()) {
                return request;
            }
            boolean known = !request.getAllFields().isEmpty();
            return known && !looksLegacy(request) ? request : null;
        } catch (InvalidProtocolBufferException e) {
            return null;
        }
    }

    /** Whether a request without a header is one of API v2. */
    private static boolean looksLegacy(InternalRaftRequest request) {
        return request.hasV2() && request.getV2().getMethod().isEmpty();
    }

    private void confChange(Entry entry, boolean fresh) {
        ConfChange change = ConfChange.unmarshal(entry.data());
        if (!fresh) {
            // Raft has started with the configuration that resulted from this entry.
            if (madeChanges.contains(entry.index())) {
                membership.replay(change);
            }
            return;
        }
        MembershipException refusal = membership.refusal(change);
        if (refusal != null) {
            events.applyConfChange(new ConfChange(change.id(), change.type(), 0, new byte[0]));
            events.done(change.id(), ApplyResult.refused(refusal));
            return;
        }
        confState = events.applyConfChange(change);
        stores.backend().put(Bucket.META, Meta.key(Meta.CONF_STATE), json(confState));
        membership.apply(change);
        events.done(change.id(), ApplyResult.DONE);
    }

    /**
     * The JSON that Go writes for raftpb.ConfState: without empty lists, but always with
     * auto_leave.
     */
    private static byte[] json(ConfState state) {
        StringBuilder json = new StringBuilder("{");
        list(json, "voters", state.voters());
        list(json, "learners", state.learners());
        list(json, "voters_outgoing", state.votersOutgoing());
        list(json, "learners_next", state.learnersNext());
        json.append("\"auto_leave\":").append(state.autoLeave()).append('}');
        return json.toString().getBytes(StandardCharsets.US_ASCII);
    }

    private static void list(StringBuilder json, String name, List<Long> ids) {
        if (!ids.isEmpty()) {
            String[] numbers = ids.stream().map(Long::toUnsignedString).toArray(String[]::new);
            json.append("\"")
                    .append(name)
                    .append("\":[")
                    .append(String.join(",", numbers))
                    .append("],");
        }
    }
}
