package io.jarnetes.controllermanager.statefulset;

import io.jarnetes.controllermanager.framework.Pods;
import io.jarnetes.controllermanager.framework.Revisions;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.workloads.ControllerRevision;
import io.jarnetes.kubemodel.objects.workloads.StatefulSet;
import io.jarnetes.kubemodel.parts.PodVolume;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Builds the pod of an ordinal, with its name, host name and volumes. */
final class StatefulPod {

    static final String NAME_LABEL = "statefulset.kubernetes.io/pod-name";

    private StatefulPod() {}

    /** The claim of an ordinal, from one of the set's claim templates. */
    static ObjectNode claim(StatefulSet set, JsonNode template, int ordinal) {
        ObjectNode claim = ((ObjectNode) template).deepCopy();
        claim.remove("status");
        ObjectNode metadata = claim.withObjectProperty("metadata");
        metadata.remove("creationTimestamp");
        metadata.put("name", claimName(set, template, ordinal));
        metadata.put("namespace", set.namespace());
        ObjectNode labels = metadata.withObjectProperty("labels");
        Trees.map(set.selectorLabels()).forEach(labels::put);
        return claim;
    }

    static String claimName(StatefulSet set, JsonNode template, int ordinal) {
        return Trees.name(template) + "-" + set.name() + "-" + ordinal;
    }

    /**
     * @param revision the revision whose template the pod gets
     */
    static ObjectNode of(StatefulSet set, int ordinal, ControllerRevision revision) {
        String name = set.name() + "-" + ordinal;
        // A revision stores a part of its StatefulSet, so it can be read as one.
        StatefulSet old = new StatefulSet(KubeObject.of((ObjectNode) revision.data()));
        ObjectNode template = (ObjectNode) old.template().deepCopy();
        template.remove("$patch");
        ObjectNode pod =
                Pods.fromTemplate(
                        template, set.name(), Resource.STATEFUL_SETS.controllerReference(set));
        ObjectNode metadata = pod.withObjectProperty("metadata");
        metadata.put("name", name).put("namespace", set.namespace());
        metadata.withObjectProperty("labels")
                .put("apps.kubernetes.io/pod-index", Integer.toString(ordinal))
                .put(Revisions.HASH_LABEL, revision.name())
                .put(NAME_LABEL, name);
        ObjectNode spec = pod.withObjectProperty("spec");
        spec.put("hostname", name);
        String service = set.serviceName();
        spec.remove("subdomain");
        Trees.putUnlessEmpty(spec, "subdomain", service);
        volumes(set, ordinal, spec);
        return pod;
    }

    /** Whether the pod has a volume for each of its claims. An adopted pod may not. */
    static boolean hasVolumes(StatefulSet set, int ordinal, Pod pod) {
        for (JsonNode template : set.volumeClaimTemplates()) {
            String claim = claimName(set, template, ordinal);
            if (pod.volumes().stream()
                    .noneMatch(volume ->
                            volume.name().equals(Trees.name(template))
                                    && volume.claimName().equals(claim))) {
                return false;
            }
        }
        return true;
    }

    /** Whether a claim with this name would belong to a pod of the set. */
    static boolean isClaimOf(StatefulSet set, String claim) {
        for (JsonNode template : set.volumeClaimTemplates()) {
            if (claim.startsWith(Trees.name(template) + "-" + set.name() + "-")) {
                return true;
            }
        }
        return false;
    }

    /** Adds the volumes of claims, which replace those of the same names in the template. */
    static void volumes(StatefulSet set, int ordinal, ObjectNode spec) {
        JsonNode templates = set.volumeClaimTemplates();
        if (templates.isEmpty()) {
            return;
        }
        ArrayNode volumes = Trees.array();
        for (JsonNode template : templates) {
            volumes.add(
                    Json.of(
                            "name",
                            Trees.name(template),
                            "persistentVolumeClaim",
                            Json.of("claimName", claimName(set, template, ordinal))));
        }
        for (JsonNode volume : spec.path("volumes")) {
            boolean replaced = false;
            for (JsonNode template : templates) {
                replaced |= Trees.name(template).equals(new PodVolume(volume).name());
            }
            if (!replaced) {
                volumes.add(volume);
            }
        }
        spec.set("volumes", volumes);
    }
}
