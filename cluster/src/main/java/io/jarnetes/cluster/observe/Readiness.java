package io.jarnetes.cluster.observe;

import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.components.WorkerLines;
import io.jarnetes.cluster.network.ApiProbe;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.Worker;
import io.jarnetes.cluster.text.StartProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Decides whether a control plane is ready: etcd has a leader, /readyz is ok, {@code default} has
 * its ServiceAccount, controller-manager and scheduler have renewed their leases, and every node
 * that it starts is Ready. Components that don't run are left out.
 */
public final class Readiness {

    private static final String API_SERVER = "kube-apiserver";
    private static final String DEFAULT = "/api/v1/namespaces/default/";
    private static final int CHECKS_AT_ONCE = 8;

    /** A worker takes seconds, and each look costs it a TLS handshake and a line in its log. */
    private static final long WORKER_PAUSE_NANOS = 300_000_000;

    private static final Duration ETCD_PATIENCE = Duration.ofSeconds(2);

    /** How often one member is checked before the next one gets its turn. */
    private static final int MEMBER_LOOKS = 100;

    private final long createdNanos = System.nanoTime();
    private final Observer observer;
    private final ApiProbe api;
    private final StartProgress progress;
    private final Map<String, Check> open = new LinkedHashMap<>();
    private final Instant began;
    private int memberLooks;

    private record Check(String detail, BooleanSupplier holds) {}

    /**
     * @param began a Lease counts only if it was renewed after this time
     */
    public Readiness(Observer observer, Instant began, StartProgress progress) {
        ClusterSpec options = observer.options();
        CommandLines lines = observer.lines();
        this.observer = observer;
        this.api = observer.api();
        this.began = began;
        this.progress = progress;
        String url = lines.apiserverUrl();
        open.put("etcd", new Check(String.join(" ", lines.etcdEndpoints()), this::etcdWorks));
        open.put(API_SERVER, new Check(url, api::isReady));
        for (String name : LeaderLease.COMPONENTS) {
            if (options.components().holdsLease(name)) {

                open.put(name, new Check("holds its lease", () -> leads(name)));
            }
        }
        IntStream.range(0, options.nodes())
                .mapToObj(i -> "node-" + i)
                .forEach(node -> open.put(node, new Check("Ready", () -> nodeReady(node))));
        if (options.workers().enabled()) {
            String join = "workers join at " + lines.apiserverUrl(options.workers().host());
            open.put(WorkerLines.SUPPORT, new Check(join, () -> exists(WorkerLines.LAST_OBJECT)));
        }
        for (Worker worker : options.workers().inContainers()) {
            String name = worker.name();
            open.put(
                    name,
                    new Check(
                            "Ready, with node ports at " + worker.host(), () -> workerReady(name)));
        }
        // In a new cluster this is the last to become true.
        open.put(
                "namespace default",
                options.components().createsAccounts()
                        ? new Check(
                                "has its ServiceAccount",
                                () -> exists(DEFAULT + "serviceaccounts/default"))
                        : new Check(
                                "has its Service", () -> exists(DEFAULT + "services/kubernetes")));
    }

    /**
     * Checks the components that aren't ready yet and reports them in order, up to the first that
     * still isn't. Returns true once everything is ready.
     */
    public boolean look() {
        while (!open.isEmpty()) {
            // Everything else depends on etcd and the API server, so they are asked alone. The rest
            // is asked together, because a server that has just started takes long for each answer.
            int count = open.containsKey(API_SERVER) ? 1 : CHECKS_AT_ONCE;
            List<Check> next = open.values().stream().limit(count).toList();
            for (boolean holds : observer.each(next, check -> check.holds().getAsBoolean())) {
                String name = open.keySet().iterator().next();
                if (!holds) {
                    progress.waiting(name);
                    return false;
                }
                progress.up(name, Objects.requireNonNull(open.remove(name)).detail());
            }
        }
        return true;
    }

    /**
     * The API server starts to listen only after etcd has answered it, so a quick start needs no
     * connection to etcd. If that takes long, the members are asked, to find out which is late.
     */
    private boolean etcdWorks() {
        if (api.answers()) {
            return true;
        }
        if (System.nanoTime() - createdNanos < ETCD_PATIENCE.toNanos()) {
            return false;
        }
        List<ObservedMember> members = observer.members();
        return members.get(memberLooks++ / MEMBER_LOOKS % members.size()).healthNow().isHealthy();
    }

    private boolean exists(String path) {
        return api.get(path).isPresent();
    }

    private boolean leads(String name) {
        return observer.isRenewed(name, began, api.ask(LeaderLease.path(name)));
    }

    private boolean workerReady(String node) {
        boolean ready = nodeReady(node) && observer.kubeletAnswers(node);
        if (!ready) {
            LockSupport.parkNanos(WORKER_PAUSE_NANOS);
        }
        return ready;
    }

    private boolean nodeReady(String node) {
        return HealthCheck.isReady(api.ask(Observer.NODES + "/" + node));
    }
}
