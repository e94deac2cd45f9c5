package io.jarnetes.etcd.server.v3rpc;

import io.jarnetes.etcd.server.apply.ServerError;
import io.jarnetes.etcd.server.member.Caller;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.storage.auth.AuthInfo;
import io.jarnetes.etcd.storage.auth.AuthStore;

/**
 * Checks permissions for calls that don't become entries of the log, for which the applier would
 * check them.
 */
public final class AuthRules {
    private AuthRules() {}

    /** Refuses anonymous callers if authentication is on. */
    static void requireUser(EtcdMember member, Caller caller) {
        if (member.stores().auth().isAuthEnabled() && member.authInfo(caller) == null) {
            throw ServerError.USER_EMPTY.exception();
        }
    }

    /** Refuses all callers except root if authentication is on. */
    public static void requireAdmin(EtcdMember member, Caller caller) {
        AuthStore auth = member.stores().auth();
        if (auth.isAuthEnabled()) {
            AuthInfo who = member.authInfo(caller);
            if (who == null) {
                throw ServerError.USER_EMPTY.exception();
            }
            auth.checkAdmin(who);
        }
    }
}
