package io.jarnetes.apiserver.server.lab;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.simulated.HelmHook;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The part of {@link MissingAddons} for objects that need a program to run in a simulated Pod.
 *
 * @param checks false with {@code --check-pods=false}, whose user doesn't care what Pods run
 * @param oneScheduler whether the scheduler is known to have only its default profile
 */
record SimulatedPrograms(Listers listers, boolean checks, boolean oneScheduler) {

    List<Warning> warnings(AdmissionAttributes write, ObjectNode tree) {
        // Nobody reads the warnings of controllers, and their writes should stay cheap.
        if (write.user().name().startsWith("system:")) {
            return List.of();
        }
        KubeObject object = KubeObject.of(tree);
        return switch (write.groupResource()) {
            case "storageclasses.storage.k8s.io" ->
                    MissingProvisioners.storageClass(tree).map(Warning::new).stream().toList();
            case "persistentvolumeclaims" ->
                    new MissingProvisioners(listers)
                            .claim(tree).map(Warning::new).stream().toList();
            case "pods" ->
                    Pod.isMirror(tree) ? List.of() : workload(write, object, new Pod(object));
            case "deployments.apps",
                    "statefulsets.apps",
                    "daemonsets.apps",
                    "replicasets.apps",
                    "replicationcontrollers" ->
                    workload(write, object, podOf(object.spec(), "apps/v1", write.kind()));
            case "jobs.batch" -> workload(write, object, podOfJob(write, object));
            case "cronjobs.batch" ->
                    workload(
                            write,
                            object,
                            podOf(object.at("spec", "jobTemplate", "spec"), "batch/v1", "Job"));
            default ->
                    checks && write.operation() == Operation.CREATE
                            ? new SimulatedOperators(listers)
                                    .customResource(write, object).map(Warning::useWorkers).stream()
                                            .toList()
                            : List.of();
        };
    }

    private Pod podOfJob(AdmissionAttributes write, KubeObject job) {
        Pod pod = podOf(job.spec(), "batch/v1", "Job");
        if (!new HelmTests(listers).runsAsTest(HelmHook.of(job), write.namespace())) {
            return pod;
        }
        ObjectNode marked = pod.copy();
        Trees.child(Trees.child(marked, "metadata"), "annotations").put(HelmHook.IS_TEST, "true");
        return new Pod(KubeObject.of(marked));
    }

    /** The Pod that a controller would make of a workload's template. */
    private static Pod podOf(JsonNode spec, String apiVersion, String kind) {
        ObjectNode pod =
                spec.path("template") instanceof ObjectNode template
                        ? template.deepCopy()
                        : Trees.object();
        Trees.child(pod, "metadata")
                .putArray("ownerReferences")
                .add(Json.of("apiVersion", apiVersion, "kind", kind, "controller", true));
        return new Pod(KubeObject.of(pod));
    }

    private List<Warning> workload(AdmissionAttributes write, KubeObject object, Pod pod) {
        List<Warning> warnings = new ArrayList<>();
        List<ObjectNode> claims =
                new ArrayList<>(Trees.objects(object.spec(), "volumeClaimTemplates"));
        for (JsonNode volume : pod.at("spec", "volumes")) {
            if (Trees.at(volume, "ephemeral", "volumeClaimTemplate") instanceof ObjectNode claim) {
                claims.add(claim);
            }
        }
        claims.forEach(claim ->
                new MissingProvisioners(listers)
                        .claim(claim)
                        .map(Warning::new)
                        .ifPresent(warnings::add));
        pinned(pod).map(Warning::new).ifPresent(warnings::add);
        if (checks) {
            AssumedResults.of(pod).map(Warning::useWorkers).ifPresent(warnings::add);
            scheduler(pod).map(Warning::new).ifPresent(warnings::add);
        }
        if (checks && write.operation() == Operation.CREATE) {
            new SimulatedOperators(listers)
                    .workload(write, object, pod)
                    .map(Warning::useWorkers)
                    .ifPresent(warnings::add);
        }
        return warnings;
    }

    private Optional<String> pinned(Pod pod) {
        String node =
                pod.bound()
                        ? pod.nodeName()
                        : Trees.text(pod.spec(), "nodeSelector", "kubernetes.io/hostname");
        return CourseNodes.hint(listers, node)
                .map(hint ->
                        "there is no node %s, so its Pods never start; %s".formatted(node, hint));
    }

    private Optional<String> scheduler(Pod pod) {
        return oneScheduler && !pod.bound() && !pod.schedulerName().equals("default-scheduler")
                ? Optional.of(
                        "the scheduler %s can't run on simulated nodes, so its Pods stay Pending unless you run it yourself, or make it a profile in kube-scheduler's --config"
                                .formatted(pod.schedulerName()))
                : Optional.empty();
    }
}
