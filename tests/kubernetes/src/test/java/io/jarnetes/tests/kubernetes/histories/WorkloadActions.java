package io.jarnetes.tests.kubernetes.histories;

import static io.jarnetes.kubeclient.Resource.CRON_JOBS;
import static io.jarnetes.kubeclient.Resource.DAEMON_SETS;
import static io.jarnetes.kubeclient.Resource.DEPLOYMENTS;
import static io.jarnetes.kubeclient.Resource.JOBS;
import static io.jarnetes.kubeclient.Resource.REPLICATION_CONTROLLERS;
import static io.jarnetes.kubeclient.Resource.REPLICA_SETS;
import static io.jarnetes.kubeclient.Resource.STATEFUL_SETS;
import static io.jarnetes.tests.kubernetes.histories.Choices.join;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.tests.kubernetes.histories.Action.Request;
import java.util.function.Supplier;

/** Creates, changes and deletes workloads. There are few images, so many updates are rollbacks. */
record WorkloadActions(Choices choose, PodActions pods) {

    private static final String CRON_JOB = "nightly";

    Request deployment() {
        String name = pods.app();
        // Scaling in the middle of a rollout breaks ties by ages, which differ by chance.
        boolean scales = choose.racy() || name.equals("web");
        boolean breaks = choose.racy() || !scales;
        return workload(
                DEPLOYMENTS,
                name,
                () ->
                        join(
                                replicas(),
                                replicated(DEPLOYMENTS, name),
                                choose.of(
                                        "",
                                        "strategy: {type: Recreate}",
                                        "strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}"),
                                choose.maybe(3, "revisionHistoryLimit: " + choose.upTo(1)),
                                choose.racy()
                                        ? choose.maybe(2, "progressDeadlineSeconds: 30")
                                        : "progressDeadlineSeconds: 1000000"),
                () ->
                        choose.of(
                                scales ? replicas() : update(breaks),
                                update(breaks),
                                "paused: " + choose.oneIn(2)));
    }

    Request replicaSet() {
        String name = pods.app();
        Resource kind = choose.of(REPLICA_SETS, REPLICA_SETS, REPLICATION_CONTROLLERS);
        return workload(kind, name, () -> join(replicas(), replicated(kind, name)), this::replicas);
    }

    Request statefulSet() {
        String name = pods.app();
        String claims =
                "volumeClaimTemplates: [{metadata: {name: data}, spec: {%s}}]"
                        .formatted(new VolumeActions(choose).templateSpec());
        return workload(
                STATEFUL_SETS,
                name,
                () ->
                        join(
                                replicas(),
                                replicated(STATEFUL_SETS, name),
                                "serviceName: " + name,
                                choose.maybe(2, "podManagementPolicy: Parallel"),
                                choose.maybe(2, claims),
                                choose.maybe(2, retention())),
                () ->
                        choose.of(
                                replicas(),
                                replicas(),
                                update(true),
                                update(false),
                                retention(),
                                "updateStrategy: {rollingUpdate: {partition: %d, maxUnavailable: 2}}"
                                        .formatted(choose.upTo(2))));
    }

    private String retention() {
        return "persistentVolumeClaimRetentionPolicy: {whenDeleted: %s, whenScaled: %s}"
                .formatted(choose.of("Retain", "Delete"), choose.of("Retain", "Delete"));
    }

    Request daemonSet() {
        String name = pods.app();
        // Upstream doesn't update the status for a taint that leaves the Pods where they are.
        String tolerations = "tolerations: [{key: dedicated, effect: NoSchedule}]";
        String placement =
                choose.racy()
                        ? pods.anywhere()
                        : join(tolerations, choose.maybe(2, "nodeSelector: {disk: ssd}"));
        return workload(
                DAEMON_SETS,
                name,
                () ->
                        join(
                                selected(DAEMON_SETS, name, placement),
                                choose.of(
                                        "",
                                        "updateStrategy: {type: OnDelete}",
                                        "updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}")),
                () -> update(choose.racy()));
    }

    Request job() {
        return workload(
                JOBS,
                choose.of("backup", "report"),
                () -> join(jobSpec(), choose.maybe(5, "suspend: true")),
                () -> "suspend: " + choose.oneIn(2));
    }

    Request cronJob() {
        return workload(
                CRON_JOBS,
                CRON_JOB,
                () ->
                        join(
                                "schedule: '*/%d * * * *'".formatted(choose.of(1, 5)),
                                "concurrencyPolicy: " + choose.of("Allow", "Forbid", "Replace"),
                                "successfulJobsHistoryLimit: " + choose.upTo(1),
                                choose.maybe(3, "startingDeadlineSeconds: 20"),
                                "jobTemplate: {spec: {%s}}".formatted(jobSpec())),
                () -> "suspend: " + choose.oneIn(2));
    }

    /** A cluster with a running CronJob never settles. */
    Request suspendCronJob() {
        return choose.patchSpec(CRON_JOBS, CRON_JOB, "suspend: true");
    }

    private String jobSpec() {
        boolean fails = choose.oneIn(4);
        // Without races, a failure ends the Job at once, and no other Pod is running by then.
        boolean alone = fails && !choose.racy();
        String image = fails ? "app:1" : choose.of("app:1", "pause");
        return join(
                "completions: " + (1 + choose.upTo(2)),
                "parallelism: " + (alone ? 1 : 1 + choose.upTo(1)),
                "backoffLimit: " + (alone ? 0 : choose.upTo(2)),
                choose.maybe(3, "completionMode: Indexed"),
                choose.maybeRacy(4, "activeDeadlineSeconds: 40"),
                choose.maybeRacy(4, "ttlSecondsAfterFinished: " + choose.of(0, 60)),
                "template: {metadata: {%s}, spec: {%s}}"
                        .formatted(
                                join(
                                        "labels: {app: %s}"
                                                .formatted(choose.racy() ? pods.app() : "job"),
                                        fails ? "annotations: {jarnetes.io/exit-code: '1'}" : ""),
                                join(
                                        "restartPolicy: Never",
                                        "containers: [%s]".formatted(pods.container(image)),
                                        pods.anywhere(),
                                        choose.maybeRacy(5, pods.volumes()))));
    }

    private Request workload(
            Resource kind, String name, Supplier<String> spec, Supplier<String> change) {
        return choose.step(
                kind,
                name,
                () ->
                        choose.create(
                                kind,
                                name,
                                choose.maybeRacy(3, "labels: {app: %s}".formatted(name)),
                                "spec: {%s}".formatted(spec.get())),
                () -> choose.patchSpec(kind, name, change.get()));
    }

    private String replicas() {
        return "replicas: " + choose.upTo(3);
    }

    private String replicated(Resource kind, String name) {
        return selected(kind, name, join(pods.anywhere(), choose.maybeRacy(5, pods.volumes())));
    }

    /** A selector and its template. Workloads that share a selector race for orphans. */
    private String selected(Resource kind, String name, String placement) {
        String labels = join("app: " + name, choose.racy() ? "" : "of: " + kind.plural());
        return join(
                (kind.equals(REPLICATION_CONTROLLERS)
                                ? "selector: {%s}"
                                : "selector: {matchLabels: {%s}}")
                        .formatted(labels),
                choose.maybeRacy(4, "minReadySeconds: 10"),
                "template: {metadata: {labels: {%s}}, spec: {%s}}"
                        .formatted(
                                labels,
                                join(
                                        "containers: [%s]".formatted(pods.container("app:1")),
                                        choose.maybeRacy(10, "serviceAccountName: robot"),
                                        placement)));
    }

    /**
     * @param breaks whether the new image may be one that can't be pulled
     */
    private String update(boolean breaks) {
        String image = breaks && choose.oneIn(3) ? "app:404" : "app:" + (1 + choose.upTo(2));
        return "template: {spec: {containers: [%s]}}".formatted(pods.container(image));
    }
}
