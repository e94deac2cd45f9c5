package io.jarnetes.controllermanager.migration;

import io.jarnetes.kubemodel.KubeObject;

/** A StorageVersionMigration. */
final class Migration extends KubeObject {

    Migration(KubeObject object) {
        super(object);
    }

    /** What it migrates, such as {@code secrets}, or the name of a CRD. */
    String groupResource() {
        String group = text("spec", "resource", "group");
        return text("spec", "resource", "resource") + (group.isEmpty() ? "" : "." + group);
    }

    /** The resource's version when the migration began; empty before that. */
    String startVersion() {
        return text("status", "resourceVersion");
    }

    /** Whether it is this migration's turn. That lasts until its CRD has the result. */
    boolean running() {
        return conditionTrue("Running");
    }

    boolean succeeded() {
        return conditionTrue("Succeeded");
    }

    boolean ended() {
        return succeeded() || conditionTrue("Failed");
    }
}
