package io.jarnetes.controllermanager.deployment;

import io.jarnetes.kubemodel.objects.workloads.Deployment;
import io.jarnetes.kubemodel.objects.workloads.ReplicaSet;
import io.jarnetes.text.GoQuote;
import java.util.Comparator;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * The answer to the annotation {@value #ANNOTATION}, which asks for the template of a revision; 0
 * stands for the one before the last.
 *
 * @param tree the Deployment to write, without that annotation
 * @param reason of the event about it
 */
record Rollback(ObjectNode tree, String reason, String message) {
    static final String ANNOTATION = "deprecated.deployment.rollback.to";
    private static final String DONE = "DeploymentRollback";
    private static final String NOT_FOUND = "DeploymentRollbackRevisionNotFound";

    /** Whether a rollback is asked for and can happen now. */
    static boolean requested(Deployment deployment) {
        return !deployment.paused()
                && !deployment.deleting()
                && deployment.annotation(ANNOTATION).matches("[+-]?\\d{1,18}");
    }

    static Rollback of(Deployment deployment, List<ReplicaSet> sets) {
        ObjectNode tree = deployment.copy();
        ObjectNode annotations =
                tree.withObjectProperty("metadata").withObjectProperty("annotations");
        annotations.remove(ANNOTATION);
        long asked = Long.parseLong(deployment.annotation(ANNOTATION));
        long revision = asked == 0 ? beforeLast(sets) : asked;
        if (revision == 0) {
            return new Rollback(tree, NOT_FOUND, "Unable to find last revision.");
        }
        ReplicaSet target =
                sets.stream()
                        .filter(set -> ReplicaSets.revision(set) == revision)
                        .findFirst()
                        .orElse(null);
        if (target == null) {
            return new Rollback(tree, NOT_FOUND, "Unable to find the revision to rollback to.");
        }
        String name = GoQuote.of(deployment.name());
        if (ReplicaSets.sameTemplate(deployment, target)) {
            return new Rollback(
                    tree,
                    "DeploymentRollbackTemplateUnchanged",
                    "The rollback revision contains the same template as current deployment "
                            + name);
        }
        tree.withObjectProperty("spec").set("template", ReplicaSets.withoutHash(target.template()));
        annotations.retain(ReplicaSets.NOT_COPIED);
        target.annotations()
                .forEach((key, value) -> {
                    if (!ReplicaSets.NOT_COPIED.contains(key)) {
                        annotations.put(key, value);
                    }
                });
        return new Rollback(
                tree, DONE, "Rolled back deployment " + name + " to revision " + revision);
    }

    private static long beforeLast(List<ReplicaSet> sets) {
        return sets.stream()
                .map(ReplicaSets::revision)
                .sorted(Comparator.reverseOrder())
                .skip(1)
                .findFirst()
                .orElse(0L);
    }

    /** Whether the template changes. */
    boolean done() {
        return reason.equals(DONE);
    }
}
