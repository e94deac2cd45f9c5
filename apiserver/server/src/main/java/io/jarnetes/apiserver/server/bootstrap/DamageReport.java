package io.jarnetes.apiserver.server.bootstrap;

import io.jarnetes.apiserver.server.storage.Storage;
import io.jarnetes.apiserver.server.storage.UnreadableValueException;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The damage that only the server knows of, for {@code jarnetes status}, which would otherwise have
 * to list every resource. The report is built from the watch caches.
 */
record DamageReport(Storage storage, Seeder seeder, Hooks hooks, boolean rbac) {

    /** How many unreadable values are reported for each resource. */
    private static final int MOST_UNREADABLE = 20;

    ObjectNode tree() {
        ObjectNode report = Trees.object();
        boolean allReadable = true;
        ArrayNode values = report.putArray("values");
        report.put("secretsRead", hooks.secretsRead());
        for (Storage.Resource resource : storage.resources()) {
            for (StorageException error : resource.lister().unreadable(MOST_UNREADABLE)) {
                allReadable = false;
                if (error instanceof UnreadableValueException e) {
                    values.addObject()
                            .put("key", e.key())
                            .put("problem", e.undecryptable() ? "undecryptable" : "undecodable")
                            .put("detail", e.detail());
                }
            }
        }
        // The policy itself may be among the unreadable values.
        if (rbac && hooks.finished(Hooks.RBAC) && allReadable) {
            RbacBootstrap policy = new RbacBootstrap(seeder);
            report.putArray("rbac").addAll(policy.damaged());
            policy.missingRoles().forEach(report.putArray("missingRoles")::add);
        }
        return report;
    }
}
