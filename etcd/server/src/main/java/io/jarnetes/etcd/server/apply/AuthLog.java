package io.jarnetes.etcd.server.apply;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;

/** Logs changes of users and roles in upstream's words; never a password or its hash. */
final class AuthLog {
    private final Log log;

    AuthLog(Log log) {
        this.log = log;
    }

    void applied(InternalRaftRequest r) {
        if (r.hasAuthEnable()) {
            log.info("enabled authentication");
        } else if (r.hasAuthDisable()) {
            log.info("disabled authentication");
        } else {
            user(r);
            role(r);
        }
    }

    private void user(InternalRaftRequest r) {
        if (r.hasAuthUserAdd()) {
            log.info("added a user", "user-name", r.getAuthUserAdd().getName());
        } else if (r.hasAuthUserDelete()) {
            log.info("deleted a user", "user-name", r.getAuthUserDelete().getName());
        } else if (r.hasAuthUserChangePassword()) {
            log.info(
                    "changed a password of a user",
                    "user-name",
                    r.getAuthUserChangePassword().getName());
        } else if (r.hasAuthUserGrantRole()) {
            log.info(
                    "granted a role to a user",
                    "user-name",
                    r.getAuthUserGrantRole().getUser(),
                    "added-role-name",
                    r.getAuthUserGrantRole().getRole());
        } else if (r.hasAuthUserRevokeRole()) {
            log.info(
                    "revoked a role from a user",
                    "user-name",
                    r.getAuthUserRevokeRole().getName(),
                    "revoked-role-name",
                    r.getAuthUserRevokeRole().getRole());
        }
    }

    private void role(InternalRaftRequest r) {
        if (r.hasAuthRoleAdd()) {
            log.info("created a role", "role-name", r.getAuthRoleAdd().getName());
        } else if (r.hasAuthRoleDelete()) {
            log.info("deleted a role", "role-name", r.getAuthRoleDelete().getRole());
        } else if (r.hasAuthRoleGrantPermission()) {
            log.info(
                    "granted/updated a permission to a user",
                    "user-name",
                    r.getAuthRoleGrantPermission().getName());
        } else if (r.hasAuthRoleRevokePermission()) {
            log.info(
                    "revoked a permission on range",
                    "role-name",
                    r.getAuthRoleRevokePermission().getRole());
        }
    }
}
