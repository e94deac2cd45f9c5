package io.jarnetes.status;

import io.jarnetes.cluster.advice.Cures;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.status.ApiFacts.DamagedRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Finds stored objects that break the API: unreadable ones, reduced roles, dead APIServices. */
record ObjectCheck(Evidence seen, Findings found) {

    /** The objects that a start waits for. */
    private static final String AWAITED =
            ".*/(leases/kube-system/kube-(scheduler|controller-manager)|serviceaccounts/default/default|minions/node-\\d+)";

    void unreadable() {
        for (ApiFacts.Unreadable value : seen.api().unreadable()) {
            if (value.undecodable()) {
                String key = value.key();
                found.add(
                        Kind.UNDECODABLE.of(
                                "the value of %s in etcd can't be decoded: %s"
                                        .formatted(key, value.detail()),
                                List.of(
                                        "lists of this resource fail, so controllers that need one can't start",
                                        "an object that had this key can't be recovered, except from etcd's history or a snapshot"),
                                List.of(Command.etcdctl("del", key))),
                        key.matches(AWAITED));
            }
        }
    }

    void rbac() {
        List<DamagedRole> damaged = seen.api().damagedRoles();
        if (damaged.isEmpty()) {
            return;
        }
        List<Command> commands = new ArrayList<>();
        for (DamagedRole object : damaged) {
            if (object.frozen()) {
                commands.add(
                        seen.kubectl(
                                "annotate",
                                object.kind().toLowerCase(Locale.ROOT),
                                object.name(),
                                "rbac.authorization.kubernetes.io/autoupdate=true",
                                "--overwrite"));
            }
        }
        commands.add(Cures.restartApiServer());
        DamagedRole first = damaged.getFirst();
        found.add(
                Kind.RBAC.of(
                        "the %s %s %s%s"
                                .formatted(
                                        first.kind(),
                                        first.name(),
                                        first.missing()
                                                ? "is missing"
                                                : "lacks some of its default permissions",
                                        damaged.size() > 1
                                                ? ", and %d more are damaged"
                                                        .formatted(damaged.size() - 1)
                                                : ""),
                        List.of(
                                "RBAC forbids that component's requests, until a start of the API server restores the defaults"),
                        commands));
    }

    void apiServices() {
        for (ApiFacts.DeadApi service : seen.api().deadApis()) {
            String cause =
                    "the APIService %s isn't available: %s"
                            .formatted(service.name(), service.message());
            // Our own add-on starts after the cluster is ready.
            if (seen.cluster().setup().addons().contains(service.service())) {
                seen.table().remark(cause);
                continue;
            }
            found.add(
                    Kind.APISERVICE.of(
                            cause,
                            List.of(
                                    "discovery fails and deleted namespaces stay Terminating, until its server runs or it is deleted"),
                            List.of(seen.kubectl("delete", "apiservice", service.name()))));
        }
    }
}
