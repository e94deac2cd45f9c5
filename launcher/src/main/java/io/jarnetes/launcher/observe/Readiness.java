package io.jarnetes.launcher.observe;

import io.jarnetes.kubeclient.StoppedException;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.cluster.CommandLines;
import io.jarnetes.launcher.cluster.WorkerLines;
import io.jarnetes.launcher.network.ApiProbe;
import io.jarnetes.launcher.workers.Worker;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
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

    private final ApiProbe api;
    private final Progress progress;
    private final Map<String, Check> open = new LinkedHashMap<>();
    private final Instant began;

    private record Check(String detail, BooleanSupplier holds) {
        CompletableFuture<Boolean> ask() {
            return CompletableFuture.supplyAsync(holds::getAsBoolean, Thread::startVirtualThread);
        }
    }

    /**
     * @param began a Lease counts only if it was renewed after this time
     */
    public Readiness(
            ApiProbe api,
            EtcdProbe etcd,
            UpOptions options,
            CommandLines lines,
            String identity,
            Instant began,
            Progress progress) {
        this.api = api;
        this.began = began;
        this.progress = progress;
        String url = lines.apiserverUrl();
        open.put("etcd", new Check(String.join(" ", lines.etcdEndpoints()), etcd::healthy));
        open.put(API_SERVER, new Check(url, api::isReady));
        for (String name : LeaderLease.COMPONENTS) {
            if (options.components().holdsLease(name)) {
                LeaderLease lease = new LeaderLease(identity);
                open.put(name, new Check("holds its lease", () -> leads(name, lease)));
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
            Map<String, CompletableFuture<Boolean>> answers = askNext();
            for (Map.Entry<String, CompletableFuture<Boolean>> answer : answers.entrySet()) {
                String name = answer.getKey();
                if (!await(answer.getValue())) {
                    answers.values().forEach(Readiness::await);
                    progress.waiting(name);
                    return false;
                }
                progress.up(name, Objects.requireNonNull(open.remove(name)).detail());
            }
        }
        return true;
    }

    /**
     * Starts the next checks. Everything else depends on etcd and the API server, so they are asked
     * alone. The rest is asked together, because a server that has just started is busy, and takes
     * long for each answer.
     */
    private Map<String, CompletableFuture<Boolean>> askNext() {
        int count = open.containsKey(API_SERVER) ? 1 : CHECKS_AT_ONCE;
        Map<String, CompletableFuture<Boolean>> answers = new LinkedHashMap<>();
        open.entrySet().stream()
                .limit(count)
                .forEach(check -> answers.put(check.getKey(), check.getValue().ask()));
        return answers;
    }

    private static boolean await(CompletableFuture<Boolean> answer) {
        try {
            return answer.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoppedException();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a check of readiness has failed", e.getCause());
        }
    }

    private boolean exists(String path) {
        return api.get(path).isPresent();
    }

    private boolean leads(String name, LeaderLease lease) {
        return lease.renewed(LeaderLease.of(api.ask(LeaderLease.path(name))), began, Instant.now());
    }

    private boolean workerReady(String node) {
        boolean ready = nodeReady(node) && NodeStatus.kubeletAnswers(api, node);
        if (!ready) {
            LockSupport.parkNanos(WORKER_PAUSE_NANOS);
        }
        return ready;
    }

    private boolean nodeReady(String node) {
        return NodeStatus.ready(api.ask("/api/v1/nodes/" + node).json());
    }
}
