package io.jarnetes.tests.kubernetes.histories;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.tests.kubernetes.histories.Action.Request;
import io.jarnetes.tests.kubernetes.histories.Action.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * What users do to a cluster, made from a seed. The requests don't depend on the answers, so some
 * are refused. Each history has a namespace of its own.
 */
record History(long seed, List<Action> actions) {

    static final String NAMESPACE_PREFIX = "history-";

    private static final int STEPS = 25;
    private static final Resource PRIORITY_CLASSES =
            new Resource("scheduling.k8s.io", "v1", "priorityclasses", "PriorityClass", false);

    /** A history with everything. Some requests follow each other without a pause. */
    static History of(long seed) {
        return of(seed, new Choices(seed, true));
    }

    /**
     * A history whose outcome depends on no race, no random choice and no long timer, provided that
     * the cluster settles after each request.
     */
    static History withoutRaces(long seed) {
        return of(seed, new Choices(seed, false));
    }

    private static History of(long seed, Choices choose) {
        PodActions pods = new PodActions(choose);
        WorkloadActions workloads = new WorkloadActions(choose, pods);
        NamespaceActions namespace = new NamespaceActions(choose, pods);
        NodeActions nodes = new NodeActions(choose);
        VolumeActions volumes = new VolumeActions(choose);
        List<Action> actions = new ArrayList<>();
        actions.add(namespace.create());
        NodeActions.SIMULATED.forEach(name -> actions.add(nodes.create(name)));
        actions.addAll(volumes.classes());
        actions.add(choose.create(PRIORITY_CLASSES, "low", "", "value: -10"));
        actions.add(choose.create(PRIORITY_CLASSES, "high", "", "value: 10"));
        actions.add(new Wait(Duration.ofSeconds(1)));

        List<Supplier<Request>> all =
                List.of(
                        workloads::deployment,
                        workloads::replicaSet,
                        workloads::statefulSet,
                        workloads::daemonSet,
                        workloads::job,
                        choose.racy() ? workloads::cronJob : workloads::deployment,
                        pods::next,
                        pods::next,
                        volumes::next,
                        volumes::next,
                        nodes::next,
                        namespace::next);
        // With only a few kinds of actions, they meet at the same objects more often.
        List<Supplier<Request>> chosen = new ArrayList<>();
        for (int kinds = 3 + choose.upTo(4); kinds > 0; kinds--) {
            chosen.add(choose.from(all));
        }
        for (int step = 0; step < STEPS; step++) {
            if (choose.oneIn(5 * STEPS)) {
                actions.addAll(
                        List.of(
                                namespace.delete(),
                                pause(choose),
                                pause(choose),
                                namespace.create()));
            } else {
                actions.add(choose.from(chosen).get());
            }
            if (!choose.oneIn(4)) {
                actions.add(pause(choose));
            }
        }
        actions.add(workloads.suspendCronJob());
        if (choose.racy() && choose.oneIn(3)) {
            // Single deletions rarely meet storage that is in use.
            actions.add(new Wait(Duration.ofSeconds(1)));
            actions.add(
                    Request.delete(
                            choose.of(
                                            Resource.PERSISTENT_VOLUME_CLAIMS,
                                            Resource.PERSISTENT_VOLUMES)
                                    .path(choose.namespace())));
        }
        return new History(seed, List.copyOf(actions));
    }

    private static Wait pause(Choices choose) {
        return new Wait(Duration.ofSeconds(choose.of(0, 0, 0, 1, 1, 1, 6, 70)));
    }

    /** Whether the object comes from a history, and not from the start of a cluster. */
    static boolean made(KubeObject object) {
        return switch (object.kind()) {
            case "Node", "PersistentVolume", "Event" -> true;
            case "Namespace" -> object.name().startsWith(NAMESPACE_PREFIX);
            case "StorageClass" -> !object.name().equals("standard");
            case "PriorityClass" -> !object.name().startsWith("system-");
            case "IPAddress" ->
                    object.text("spec", "parentRef", "namespace").startsWith(NAMESPACE_PREFIX);
            default -> object.namespace().startsWith(NAMESPACE_PREFIX);
        };
    }

    @Override
    public String toString() {
        return actions.stream()
                .map(Action::toString)
                .collect(Collectors.joining("\n", "the history of -Dseed=" + seed + ":\n", ""));
    }
}
