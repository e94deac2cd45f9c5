package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.registry.core.volumes.PersistentVolumeClaims;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The warnings of the kinds that have a pod template. In each method, {@code old} is null for a new
 * object. An update repeats the template's warnings only if it raises the generation.
 */
public final class WorkloadWarnings {

    private static final String TEMPLATE = "spec.template";
    private static final int MANY_COMPLETIONS = 100_000;
    private static final int MANY_PODS = 10_000;

    private WorkloadWarnings() {}

    /** For Deployments and ReplicaSets. */
    public static List<String> replicas(ObjectNode object, @Nullable ObjectNode old) {
        return Field.warnings(object, whole -> replicas(whole, old));
    }

    private static void replicas(Field object, @Nullable ObjectNode old) {
        name(object, old);
        if (isChanged(object.value(), old)) {
            PodWarnings.warn(object.at("spec").at("template"));
        }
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
                ? PodWarnings.of(object.path("template"), "template")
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
        return Field.warnings(set, whole -> statefulSet(whole, old));
    }

    private static void statefulSet(Field set, @Nullable ObjectNode old) {
        replicas(set, old);
        for (Field claim : set.at("spec").at("volumeClaimTemplates").items()) {
            // Upstream's paths, although neither is the field's.
            String shown = claim.path() + (old == null ? "" : ".Spec");
            PersistentVolumeClaims.specWarnings(claim.at("spec").called(shown));
        }
        Field limit = set.at("spec").at("revisionHistoryLimit");
        if (limit.number() < 0) {
            limit.warn(
                    "a negative value retains all historical revisions; a value >= 0 is recommended");
        }
    }

    public static List<String> job(ObjectNode job, @Nullable ObjectNode old) {
        return Field.warnings(job, whole -> job(whole, whole.at("spec"), old));
    }

    public static List<String> cronJob(ObjectNode cronJob, @Nullable ObjectNode old) {
        return Field.warnings(cronJob, whole -> cronJob(whole, old));
    }

    private static void cronJob(Field cronJob, @Nullable ObjectNode old) {
        job(cronJob, cronJob.at("spec").at("jobTemplate").at("spec"), old);
        // Only a CronJob that an older Kubernetes has stored can have such a schedule.
        if (cronJob.at("spec").at("schedule").text().contains("TZ")) {
            cronJob.errors()
                    .warn(
                            "cannot use TZ or CRON_TZ in spec.spec.schedule, use timeZone instead, see https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/ for more details");
        }
    }

    private static void job(Field object, Field jobSpec, @Nullable ObjectNode old) {
        name(object, old);
        if (!isChanged(object.value(), old)) {
            return;
        }
        if (jobSpec.at("completionMode").text().equals("Indexed")
                && jobSpec.at("completions").number() > MANY_COMPLETIONS
                && jobSpec.at("parallelism").number() > MANY_PODS) {
            jobSpec.warn(
                    "In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than 10^4, Kubernetes might not be able to track completedIndexes when a big number of indexes fail");
        }
        PodWarnings.warn(jobSpec.at("template"));
    }

    private static JsonNode template(ObjectNode object) {
        return Trees.at(object, "spec", "template");
    }

    private static boolean isChanged(JsonNode object, @Nullable ObjectNode old) {
        return old == null
                || Trees.number(object, 0, "metadata", "generation") != Meta.generation(old);
    }

    private static void name(Field object, @Nullable ObjectNode old) {
        if (old == null) {
            PodWarnings.name(object, "Pod names and hostnames");
        }
    }
}
