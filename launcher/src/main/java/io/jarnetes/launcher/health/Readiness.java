package io.jarnetes.launcher.health;

import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.components.CommandLines;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Decides whether a control plane is ready: etcd has a leader, /readyz is ok, {@code default} has
 * its ServiceAccount, controller-manager and scheduler hold their leases, and every simulated node
 * is Ready.
 */
public final class Readiness {

    private final ApiProbe api;
    private final Progress progress;
    private final Map<String, Check> open = new LinkedHashMap<>();

    private record Check(String detail, BooleanSupplier holds) {}

    public Readiness(
            ApiProbe api,
            EtcdProbe etcd,
            UpOptions options,
            CommandLines lines,
            String identity,
            Progress progress) {
        this.api = api;
        this.progress = progress;
        String url = lines.apiserverUrl();
        open.put("etcd", new Check(String.join(" ", lines.etcdEndpoints()), etcd::healthy));
        open.put("kube-apiserver", new Check(url, () -> api.get("/readyz").isPresent()));
        open.put(
                "kube-controller-manager",
                new Check("holds its lease", () -> leads("kube-controller-manager", identity)));
        open.put(
                "kube-scheduler",
                new Check("holds its lease", () -> leads("kube-scheduler", identity)));
        IntStream.range(0, options.nodes())
                .mapToObj(i -> "node-" + i)
                .forEach(node -> open.put(node, new Check("Ready", () -> nodeReady(node))));
        // Last, because it comes last. Right after it all other controllers start, and the API
        // server is slow to answer for a moment.
        open.put(
                "namespace default",
                new Check(
                        "has its ServiceAccount",
                        () -> exists("/api/v1/namespaces/default/serviceaccounts/default")));
    }

    /**
     * Checks the components that aren't ready yet, in order, and stops at the first that still
     * isn't. Returns true once everything is ready.
     */
    public boolean look() {
        for (String name : open.keySet().toArray(String[]::new)) {
            if (!look(name)) {
                progress.waiting(name);
                return false;
            }
        }
        return true;
    }

    private boolean look(String name) {
        Check check = Objects.requireNonNull(open.get(name));
        if (!check.holds().getAsBoolean()) {
            return false;
        }
        open.remove(name);
        progress.up(name, check.detail());
        return true;
    }

    /** The components that aren't ready, for the message after a time-out. */
    public String missing() {
        return String.join(", ", open.keySet());
    }

    private boolean exists(String path) {
        return api.get(path).isPresent();
    }

    private boolean leads(String name, String identity) {
        return leads(api, name, identity);
    }

    /** Whether a component holds its lease. */
    static boolean leads(ApiProbe api, String name, String identity) {
        return api.get("/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/" + name)
                .filter(lease -> lease.contains("\"holderIdentity\":\"" + identity + "\""))
                .isPresent();
    }

    private boolean nodeReady(String node) {
        return api.get("/api/v1/nodes/" + node).filter(body -> NodeStatus.ready(body)).isPresent();
    }
}
