package io.jarnetes.apiserver.server.registry.pods;

import io.jarnetes.apiserver.server.registry.volumes.VolumeClaims;
import io.jarnetes.apiserver.server.tree.Meta;
import io.jarnetes.apiserver.server.tree.Semantic;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The warnings of the kinds that have a pod template. In each method, {@code old} is null for a new
 * object. An update repeats the template's warnings only if it raises the generation.
 */
public final class WorkloadWarnings {

    private static final String TEMPLATE = "spec.template.";
    private static final int MANY_COMPLETIONS = 100_000;
    private static final int MANY_PODS = 10_000;

    private WorkloadWarnings() {}

    /** For Deployments and ReplicaSets. */
    public static List<String> replicas(ObjectNode object, @Nullable ObjectNode old) {
        List<String> warnings = name(object, old);
        if (isChanged(object, old)) {
            warnings.addAll(PodWarnings.of(template(object), TEMPLATE));
        }
        return warnings;
    }

    /** Upstream swaps the two templates of an update, and so warns about the old one. */
    public static List<String> replicationController(ObjectNode object, @Nullable ObjectNode old) {
        if (old == null) {
            return replicas(object, null);
        }
        return isChanged(object, old) ? PodWarnings.of(template(old), TEMPLATE) : List.of();
    }

    public static List<String> podTemplate(ObjectNode object, @Nullable ObjectNode old) {
        return isChanged(object, old)
                ? PodWarnings.of(object.path("template"), "template.")
                : List.of();
    }

    /** A DaemonSet has a generation for its template alone. */
    public static List<String> daemonSet(ObjectNode set, @Nullable ObjectNode old) {
        return old != null
                        && Semantic.equal("core.v1.PodTemplateSpec", template(set), template(old))
                ? List.of()
                : PodWarnings.of(template(set), TEMPLATE);
    }

    public static List<String> statefulSet(ObjectNode set, @Nullable ObjectNode old) {
        List<String> warnings = replicas(set, old);
        int i = 0;
        for (JsonNode claim : Trees.at(set, "spec", "volumeClaimTemplates")) {
            // Upstream's paths, although neither is the field's.
            String at = "spec.volumeClaimTemplates[" + i++ + (old == null ? "]" : "].Spec");
            VolumeClaims.specWarnings(claim.path("spec"), at, warnings);
        }
        if (Trees.number(set, 0, "spec", "revisionHistoryLimit") < 0) {
            warnings.add(
                    "spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is recommended");
        }
        return warnings;
    }

    public static List<String> job(ObjectNode job, @Nullable ObjectNode old) {
        List<String> warnings = name(job, old);
        if (isChanged(job, old)) {
            jobSpec(job.path("spec"), "spec", warnings);
        }
        return warnings;
    }

    public static List<String> cronJob(ObjectNode cronJob, @Nullable ObjectNode old) {
        List<String> warnings = name(cronJob, old);
        if (isChanged(cronJob, old)) {
            jobSpec(
                    Trees.at(cronJob, "spec", "jobTemplate", "spec"),
                    "spec.jobTemplate.spec",
                    warnings);
        }
        // Only a CronJob that an older Kubernetes has stored can have such a schedule.
        if (Trees.text(cronJob, "spec", "schedule").contains("TZ")) {
            warnings.add(
                    "cannot use TZ or CRON_TZ in spec.spec.schedule, use timeZone instead, see https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/ for more details");
        }
        return warnings;
    }

    private static void jobSpec(JsonNode spec, String at, List<String> warnings) {
        if (Trees.text(spec, "completionMode").equals("Indexed")
                && Trees.number(spec, 0, "completions") > MANY_COMPLETIONS
                && Trees.number(spec, 0, "parallelism") > MANY_PODS) {
            warnings.add(
                    at
                            + ": In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than 10^4, Kubernetes might not be able to track completedIndexes when a big number of indexes fail");
        }
        warnings.addAll(PodWarnings.of(spec.path("template"), at + ".template."));
    }

    private static JsonNode template(ObjectNode object) {
        return Trees.at(object, "spec", "template");
    }

    private static boolean isChanged(ObjectNode object, @Nullable ObjectNode old) {
        return old == null || Meta.generation(object) != Meta.generation(old);
    }

    /** Returns a list to which the caller can add. */
    private static List<String> name(ObjectNode object, @Nullable ObjectNode old) {
        List<String> warnings = new ArrayList<>();
        if (old == null) {
            PodWarnings.name(Meta.name(object), "Pod names and hostnames", warnings);
        }
        return warnings;
    }
}
