package io.jarnetes.controllermanager.migration;

import io.jarnetes.controllermanager.framework.Conditions;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.time.Clock;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Shows the migration of a custom resource in its CRD. Other migrations have nothing to show. */
record CrdStatus(ApiClient client, Clock clock) {

    private static final Resource CRDS =
            new Resource(
                    "apiextensions.k8s.io",
                    "v1",
                    "customresourcedefinitions",
                    "CustomResourceDefinition",
                    false);
    private static final String MIGRATING = "StorageMigrating";

    void begin(Migration migration) {
        String message = "Migration " + migration.name() + " is running";
        find(migration)
                .ifPresent(
                        crd -> write(crd, crd.copyOfStatus(), "True", "MigrationRunning", message));
    }

    /**
     * Removes the old versions from {@code storedVersions}, unless objects may still be stored in
     * them: after a failure, or if the CRD has changed since the beginning. Upstream removes them
     * after a failure too, which invites a user to delete a version that objects still need.
     */
    void end(Migration migration) {
        KubeObject crd = find(migration).orElse(null);
        // A second end, as after a restart, would mistake the first one for a beginning.
        if (crd == null || !crd.conditionTrue(MIGRATING)) {
            return;
        }
        ObjectNode status = crd.copyOfStatus();
        if (!migration.succeeded()) {
            write(crd, status, "False", "MigrationFailed", "The migration has failed");
            return;
        }
        String result =
                "but the stored versions have not been updated due to a generation mismatch";
        if (Trees.number(crd.condition(MIGRATING).tree(), 0, "observedGeneration")
                == crd.generation()) {
            result = "and the stored versions have been updated";
            Trees.items(crd.spec(), "versions").stream()
                    .filter(version -> Trees.flag(version, "storage"))
                    .forEach(version ->
                            status.putArray("storedVersions").add(Trees.text(version, "name")));
        }
        write(crd, status, "False", "MigrationSucceeded", "The migration has succeeded " + result);
    }

    private Optional<KubeObject> find(Migration migration) {
        return client.find(CRDS, "", migration.groupResource());
    }

    private void write(
            KubeObject crd, ObjectNode status, String value, String reason, String message) {
        var _ = Conditions.set(status, MIGRATING, value, reason, message, clock.instant());
        ((ObjectNode) Condition.of(status, MIGRATING).tree())
                .put("observedGeneration", crd.generation());
        // The controller's role allows a patch, but no update.
        client.submit(
                CRDS.path(crd, "status") + "?fieldManager=migration-runner-controller",
                ApiClient.Patch.MERGE,
                Json.of(
                        "metadata",
                        Json.of("resourceVersion", crd.resourceVersion()),
                        "status",
                        status));
    }
}
