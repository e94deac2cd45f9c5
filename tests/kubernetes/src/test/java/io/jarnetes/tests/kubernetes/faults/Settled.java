package io.jarnetes.tests.kubernetes.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Waits until the {@link Workloads} have exactly the Pods that their specs want. */
final class Settled {
    private static final List<Resource> EVIDENCE =
            List.of(
                    Resource.PODS,
                    Resource.DEPLOYMENTS,
                    Resource.REPLICA_SETS,
                    Resource.STATEFUL_SETS,
                    Resource.JOBS,
                    Resource.PERSISTENT_VOLUME_CLAIMS,
                    Resource.PERSISTENT_VOLUMES,
                    Resource.NODES,
                    Resource.EVENTS);

    private Settled() {}

    static void await(Installation cluster) {
        ApiClient api = cluster.servers().getFirst().client();
        try {
            Eventually.until(
                    "the workloads to settle",
                    Duration.ofMinutes(4),
                    Duration.ofMillis(300),
                    () -> {
                        checkPods(api);
                        Allocations.checkAll(api);
                        return true;
                    });
        } catch (AssertionError e) {
            EVIDENCE.forEach(resource -> save(cluster, api, resource));
            throw e;
        }
        Timeline.note("settled");
    }

    private static void checkPods(ApiClient api) {
        List<KubeObject> left = new ArrayList<>(list(api, Resource.PODS));
        for (KubeObject deployment : list(api, Resource.DEPLOYMENTS)) {
            checkReplicas(deployment, take(left, deployment));
        }
        for (KubeObject set : list(api, Resource.STATEFUL_SETS)) {
            List<KubeObject> pods = take(left, set);
            checkReplicas(set, pods);
            assertThat(pods.stream().map(KubeObject::name))
                    .containsExactlyElementsOf(
                            IntStream.range(0, pods.size())
                                    .mapToObj(i -> set.name() + "-" + i)
                                    .toList());
        }
        for (KubeObject job : list(api, Resource.JOBS)) {
            checkJob(job, take(left, job));
        }
        assertThat(left).as("Pods without a workload").isEmpty();
    }

    private static List<KubeObject> take(List<KubeObject> pods, KubeObject workload) {
        List<KubeObject> own =
                pods.stream().filter(pod -> workload.name().equals(pod.label("app"))).toList();
        pods.removeAll(own);
        return own;
    }

    private static void checkReplicas(KubeObject workload, List<KubeObject> pods) {
        int wanted = workload.number(0, "spec", "replicas");
        String image = workload.spec().at("/template/spec/containers/0/image").asString();
        assertThat(pods)
                .as("the Pods of %s", workload)
                .hasSize(wanted)
                .allMatch(pod -> pod.conditionTrue("Ready") && !pod.deleting(), "ready")
                .allMatch(pod -> pod.spec().at("/containers/0/image").asString().equals(image));
        assertThat(workload.observedGeneration())
                .as("%s", workload)
                .isEqualTo(workload.generation());
        assertThat(workload.number(0, "status", "readyReplicas"))
                .as("the ready replicas of %s", workload)
                .isEqualTo(wanted);
    }

    /**
     * A controller that doesn't know whether its Pod was created may start a second for the same
     * index, upstream's too. But each index must succeed and count once, and no Pod may be left
     * over.
     */
    private static void checkJob(KubeObject job, List<KubeObject> pods) {
        int completions = job.number(0, "spec", "completions");
        assertThat(job.conditionTrue("Complete")).as("%s is complete", job).isTrue();
        assertThat(job.number(0, "status", "succeeded")).as("%s", job).isEqualTo(completions);
        assertThat(pods)
                .as("the Pods of %s", job)
                .allMatch(pod -> pod.controlledBy(job.uid()) && pod.finalizers().isEmpty())
                .allMatch(pod -> pod.text("status", "phase").equals("Succeeded"), "succeeded");
        String index = "batch.kubernetes.io/job-completion-index";
        assertThat(pods.stream().map(pod -> pod.annotation(index)).distinct())
                .as("the indexes of %s", job)
                .hasSize(completions);
    }

    /** The items of a list lack their kind, which is added. */
    static List<KubeObject> list(ApiClient api, Resource resource) {
        return Trees.objects(api.get(resource.path()), "items").stream()
                .map(item -> KubeObject.of(item.put("kind", resource.kind())))
                .toList();
    }

    private static void save(Installation cluster, ApiClient api, Resource resource) {
        try {
            Files.writeString(
                    cluster.logs().resolve(resource.kind() + ".json"),
                    api.get(resource.path()).toPrettyString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
