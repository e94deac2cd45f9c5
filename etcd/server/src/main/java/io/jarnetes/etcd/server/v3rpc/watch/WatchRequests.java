package io.jarnetes.etcd.server.v3rpc.watch;

import io.grpc.Status;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCreateRequest;
import io.jarnetes.etcd.server.member.Caller;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.server.v3rpc.call.Rpc;
import io.jarnetes.etcd.storage.auth.AuthException;
import io.jarnetes.etcd.storage.auth.AuthInfo;
import io.jarnetes.etcd.storage.mvcc.watch.WatchFilter;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks and reads the requests that create watchers. */
final class WatchRequests {
    private WatchRequests() {}

    /** Why the watcher can't be created; null if it can. */
    static @Nullable String refusal(Rpc rpc, Caller caller, WatchCreateRequest request) {
        if (request.getStartRevision() < 0) {
            return "etcdserver: mvcc: required revision has been compacted";
        }
        try {
            permit(rpc.member(), caller, request);
            return null;
        } catch (RuntimeException e) {
            return WatchMessages.goError(reason(rpc, e));
        }
    }

    private static void permit(EtcdMember member, Caller caller, WatchCreateRequest request) {
        AuthInfo who = member.authInfo(caller);
        member.stores()
                .auth()
                .checkRange(
                        who == null ? AuthInfo.NONE : who,
                        request.getKey().toByteArray(),
                        request.getRangeEnd().toByteArray());
    }

    /**
     * The status of a refusal. Upstream reports only a few reasons, and says "permission denied"
     * for all others.
     */
    private static Status reason(Rpc rpc, RuntimeException failure) {
        boolean told =
                failure instanceof AuthException e
                        && switch (e.code()) {
                            case INVALID_AUTH_TOKEN, AUTH_OLD_REVISION, USER_EMPTY -> true;
                            default -> false;
                        };
        return told
                ? rpc.statuses().of(failure).getStatus()
                : Status.PERMISSION_DENIED.withDescription("etcdserver: permission denied");
    }

    static Set<WatchFilter> filters(WatchCreateRequest request) {
        Set<WatchFilter> filters = EnumSet.noneOf(WatchFilter.class);
        for (WatchCreateRequest.FilterType type : request.getFiltersList()) {
            switch (type) {
                case NOPUT -> filters.add(WatchFilter.NOPUT);
                case NODELETE -> filters.add(WatchFilter.NODELETE);
                case UNRECOGNIZED -> {}
            }
        }
        return filters;
    }
}
