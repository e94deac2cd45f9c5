package io.jarnetes.controllermanager.framework;

import java.time.Duration;
import java.util.List;

/**
 * A flag of kube-controller-manager that one controller reads through {@link Settings#get}.
 *
 * @param flag its name, without dashes
 * @param initial upstream's default
 * @param usage what it is for, as {@code --help} shows it
 */
public record Tunable<T>(String flag, T initial, String usage) {

    public static final Tunable<Integer> CRON_JOB_SYNCS = syncs("cron-job", 5);
    public static final Tunable<Integer> DAEMON_SET_SYNCS = syncs("daemonset", 2);
    public static final Tunable<Integer> DEPLOYMENT_SYNCS = syncs("deployment", 5);
    public static final Tunable<Integer> DISRUPTION_SYNCS = syncs("disruption", 1);
    public static final Tunable<Integer> ENDPOINTS_SYNCS = syncs("endpoint", 5);
    public static final Tunable<Integer> ENDPOINT_SLICE_SYNCS = syncs("service-endpoint", 5);
    public static final Tunable<Integer> MIRRORING_SYNCS =
            new Tunable<>(
                    "mirroring-concurrent-service-endpoint-syncs",
                    5,
                    "Number of Endpoints objects that are mirrored concurrently");
    public static final Tunable<Integer> EPHEMERAL_VOLUME_SYNCS = syncs("ephemeralvolume", 5);
    public static final Tunable<Integer> GARBAGE_SYNCS = syncs("gc", 20);
    public static final Tunable<Integer> JOB_SYNCS = syncs("job", 5);
    public static final Tunable<Integer> NAMESPACE_SYNCS = syncs("namespace", 10);
    public static final Tunable<Integer> REPLICA_SET_SYNCS = syncs("replicaset", 5);
    public static final Tunable<Integer> REPLICATION_CONTROLLER_SYNCS = syncs("rc", 5);
    public static final Tunable<Integer> QUOTA_SYNCS = syncs("resource-quota", 5);
    public static final Tunable<Integer> TOKEN_SYNCS = syncs("serviceaccount-token", 5);
    public static final Tunable<Integer> STATEFUL_SET_SYNCS = syncs("statefulset", 5);
    public static final Tunable<Integer> TTL_SYNCS = syncs("ttl-after-finished", 5);
    public static final Tunable<Integer> POLICY_STATUS_SYNCS =
            syncs("validating-admission-policy-status", 5);

    public static final Tunable<Integer> AUTOSCALER_SYNCS = syncs("horizontal-pod-autoscaler", 5);
    public static final Tunable<Duration> AUTOSCALER_PERIOD =
            new Tunable<>(
                    "horizontal-pod-autoscaler-sync-period",
                    Duration.ofSeconds(15),
                    "How often autoscalers check the number of replicas");
    public static final Tunable<Double> AUTOSCALER_TOLERANCE =
            new Tunable<>(
                    "horizontal-pod-autoscaler-tolerance",
                    0.1,
                    "Fraction by which a metric may miss its target before pods are scaled");
    public static final Tunable<Duration> AUTOSCALER_STABILIZATION =
            new Tunable<>(
                    "horizontal-pod-autoscaler-downscale-stabilization",
                    Duration.ofMinutes(5),
                    "How long a higher recommendation keeps an autoscaler from scaling down");
    public static final Tunable<Duration> AUTOSCALER_CPU_INITIALIZATION =
            new Tunable<>(
                    "horizontal-pod-autoscaler-cpu-initialization-period",
                    Duration.ofMinutes(5),
                    "Time after a pod's start in which its CPU usage counts only while it is ready");
    public static final Tunable<Duration> AUTOSCALER_READINESS_DELAY =
            new Tunable<>(
                    "horizontal-pod-autoscaler-initial-readiness-delay",
                    Duration.ofSeconds(30),
                    "A pod that is unready since this soon after its start counts as never ready");

    public static final Tunable<Boolean> ALLOCATE_NODE_CIDRS =
            new Tunable<>(
                    "allocate-node-cidrs",
                    false,
                    "Give each node a part of --cluster-cidr for its pods");
    public static final Tunable<String> CLUSTER_CIDR =
            new Tunable<>(
                    "cluster-cidr",
                    "",
                    "Address range of all pods, or two for dual stack; for --allocate-node-cidrs");
    public static final Tunable<String> SERVICE_RANGE =
            new Tunable<>(
                    "service-cluster-ip-range",
                    "",
                    "Address ranges of Services, which --allocate-node-cidrs leaves out");
    public static final Tunable<String> CIDR_ALLOCATOR =
            new Tunable<>(
                    "cidr-allocator-type",
                    "RangeAllocator",
                    "How nodes get their ranges; there is only the default");
    public static final Tunable<Integer> NODE_MASK =
            new Tunable<>(
                    "node-cidr-mask-size",
                    0,
                    "Prefix length of a node's range in a cluster with one IP family");
    public static final Tunable<Integer> NODE_MASK_IPV4 =
            new Tunable<>(
                    "node-cidr-mask-size-ipv4",
                    0,
                    "Prefix length of a node's IPv4 range; 24 if unset");
    public static final Tunable<Integer> NODE_MASK_IPV6 =
            new Tunable<>(
                    "node-cidr-mask-size-ipv6",
                    0,
                    "Prefix length of a node's IPv6 range; 64 if unset");

    public static final Tunable<Duration> ENDPOINTS_BATCH =
            batch("endpoint-updates-batch-period", "Endpoints");
    public static final Tunable<Duration> ENDPOINT_SLICE_BATCH =
            batch("endpointslice-updates-batch-period", "EndpointSlices");
    public static final Tunable<Integer> ENDPOINTS_PER_SLICE =
            new Tunable<>(
                    "max-endpoints-per-slice",
                    100,
                    "Maximum number of endpoints in an EndpointSlice");
    public static final Tunable<Integer> MIRRORED_ADDRESSES =
            new Tunable<>(
                    "mirroring-max-endpoints-per-subset",
                    1000,
                    "Maximum number of addresses that are mirrored from a subset of Endpoints");

    public static final Tunable<Duration> NODE_MONITOR_PERIOD =
            new Tunable<>(
                    "node-monitor-period",
                    Duration.ofSeconds(5),
                    "How often the state of the nodes is checked");
    public static final Tunable<Duration> NODE_STARTUP_GRACE_PERIOD =
            new Tunable<>(
                    "node-startup-grace-period",
                    Duration.ofSeconds(60),
                    "How long a new node may be unresponsive before it is marked unhealthy");
    public static final Tunable<Double> NODE_EVICTION_RATE =
            new Tunable<>(
                    "node-eviction-rate",
                    0.1,
                    "Nodes per second whose pods are evicted in a healthy zone");
    public static final Tunable<Double> SECONDARY_NODE_EVICTION_RATE =
            new Tunable<>(
                    "secondary-node-eviction-rate",
                    0.01,
                    "Nodes per second whose pods are evicted in a large, unhealthy zone");
    public static final Tunable<Integer> LARGE_CLUSTER =
            new Tunable<>(
                    "large-cluster-size-threshold",
                    50,
                    "Number of nodes above which a zone counts as large");
    public static final Tunable<Double> UNHEALTHY_ZONE =
            new Tunable<>(
                    "unhealthy-zone-threshold",
                    0.55,
                    "Fraction of nodes that must be not ready for a zone to count as unhealthy");

    public static final Tunable<Duration> START_INTERVAL =
            new Tunable<>(
                    "controller-start-interval",
                    Duration.ZERO,
                    "Pause after the start of each controller");
    public static final Tunable<Boolean> GARBAGE_COLLECTOR =
            new Tunable<>(
                    "enable-garbage-collector",
                    true,
                    "Run the garbage collector, which deletes objects whose owners are gone");
    public static final Tunable<Duration> QUOTA_PERIOD =
            new Tunable<>(
                    "resource-quota-sync-period",
                    Duration.ofMinutes(5),
                    "How often the usage of quotas is recalculated");
    public static final Tunable<Duration> NAMESPACE_PERIOD =
            new Tunable<>(
                    "namespace-sync-period",
                    Duration.ofMinutes(5),
                    "Longest pause between attempts to empty a terminating namespace; more than 15s"
                            + " count as 15s");
    public static final Tunable<Duration> CLAIM_PERIOD =
            new Tunable<>(
                    "pvclaimbinder-sync-period",
                    Duration.ofSeconds(15),
                    "How often unbound claims are checked");
    public static final Tunable<Boolean> DYNAMIC_PROVISIONING =
            new Tunable<>(
                    "enable-dynamic-provisioning",
                    true,
                    "Request new volumes from provisioners for claims that no existing volume"
                            + " fits");

    /** All such flags, in the order in which they are declared. */
    public static final List<Tunable<?>> ALL =
            List.of(
                    CRON_JOB_SYNCS,
                    DAEMON_SET_SYNCS,
                    DEPLOYMENT_SYNCS,
                    DISRUPTION_SYNCS,
                    ENDPOINTS_SYNCS,
                    ENDPOINT_SLICE_SYNCS,
                    MIRRORING_SYNCS,
                    EPHEMERAL_VOLUME_SYNCS,
                    GARBAGE_SYNCS,
                    JOB_SYNCS,
                    NAMESPACE_SYNCS,
                    REPLICA_SET_SYNCS,
                    REPLICATION_CONTROLLER_SYNCS,
                    QUOTA_SYNCS,
                    TOKEN_SYNCS,
                    STATEFUL_SET_SYNCS,
                    TTL_SYNCS,
                    POLICY_STATUS_SYNCS,
                    AUTOSCALER_SYNCS,
                    AUTOSCALER_PERIOD,
                    AUTOSCALER_TOLERANCE,
                    AUTOSCALER_STABILIZATION,
                    AUTOSCALER_CPU_INITIALIZATION,
                    AUTOSCALER_READINESS_DELAY,
                    ALLOCATE_NODE_CIDRS,
                    CLUSTER_CIDR,
                    SERVICE_RANGE,
                    CIDR_ALLOCATOR,
                    NODE_MASK,
                    NODE_MASK_IPV4,
                    NODE_MASK_IPV6,
                    ENDPOINTS_BATCH,
                    ENDPOINT_SLICE_BATCH,
                    ENDPOINTS_PER_SLICE,
                    MIRRORED_ADDRESSES,
                    NODE_MONITOR_PERIOD,
                    NODE_STARTUP_GRACE_PERIOD,
                    NODE_EVICTION_RATE,
                    SECONDARY_NODE_EVICTION_RATE,
                    LARGE_CLUSTER,
                    UNHEALTHY_ZONE,
                    START_INTERVAL,
                    GARBAGE_COLLECTOR,
                    QUOTA_PERIOD,
                    NAMESPACE_PERIOD,
                    CLAIM_PERIOD,
                    DYNAMIC_PROVISIONING);

    private static Tunable<Integer> syncs(String what, int initial) {
        return new Tunable<>(
                "concurrent-" + what + "-syncs",
                initial,
                "Number of objects that are synced concurrently");
    }

    private static Tunable<Duration> batch(String flag, String what) {
        return new Tunable<>(
                flag,
                Duration.ZERO,
                "How long pod changes are collected before they are written to " + what);
    }
}
