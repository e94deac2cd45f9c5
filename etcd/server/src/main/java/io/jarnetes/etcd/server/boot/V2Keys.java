package io.jarnetes.etcd.server.boot;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.etcdserverpb.Request;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.Snapshot;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.config.MemberOptions.V2Api;
import io.jarnetes.etcd.storage.membership.V2Snapshot;
import java.util.List;

/**
 * Keys of the API v2 in a directory of etcd 3.4 or 3.5. A member of 3.6 keeps no v2 store and would
 * lose them with its next snapshot, so it doesn't start, as upstream's doesn't.
 */
final class V2Keys {
    // A request of v3 begins with its header, one of v2 with its id.
    private static final byte V2_ID_TAG = 0x08;
    private static final String KEYS = "/1";
    private static final String ADVICE =
            " (the directory holds keys of the API v2, which would be lost: start it with"
                    + " --cluster-compatibility 3.5 and --enable-v2, copy what is needed to v3,"
                    + " delete the v2 keys, and wait for a snapshot)";

    private V2Keys() {}

    /**
     * @throws BootException if there are any that this member must refuse
     */
    static void check(V2Api use, Snapshot snapshot, List<Entry> entries, Log log) {
        if (use == V2Api.KEPT || use == V2Api.SERVED) {
            return;
        }
        boolean stored = holdsKeys(snapshot);
        if (stored && use == V2Api.UNCHECKED) {
            log.warn(
                    "WARNING: --v2-deprecation=write-only-skip-check is enabled; v2 content detected, but validation check is being bypassed");
        } else if (stored) {
            throw new BootException(
                    "detected disallowed custom content in v2store for stage"
                            + " --v2-deprecation=write-only"
                            + ADVICE);
        }
        for (Entry entry : entries) {
            if (changesKeys(entry)) {
                throw new BootException(
                        "detected disallowed v2 WAL for stage --v2-deprecation=write-only, entry "
                                + entry.index()
                                + ADVICE);
            }
        }
    }

    /** Whether the snapshot or the entries after it have any. */
    static boolean exist(Snapshot snapshot, List<Entry> entries) {
        return holdsKeys(snapshot) || entries.stream().anyMatch(V2Keys::changesKeys);
    }

    private static boolean holdsKeys(Snapshot snapshot) {
        return snapshot.data().length > 0 && V2Snapshot.holdsKeys(snapshot.data());
    }

    private static boolean changesKeys(Entry entry) {
        if (entry.type() != EntryType.NORMAL
                || entry.data().length == 0
                || entry.data()[0] != V2_ID_TAG) {
            return false;
        }
        try {
            Request request = Request.parseFrom(entry.data());
            return !request.getMethod().equals("QGET")
                    && !request.getMethod().equals("SYNC")
                    && request.getPath().startsWith(KEYS);
        } catch (InvalidProtocolBufferException _) {
            // The applier reports entries that can't be parsed.
            return false;
        }
    }
}
