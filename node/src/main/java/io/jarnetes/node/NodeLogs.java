package io.jarnetes.node;

import io.jarnetes.base.tls.Subjects;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.server.ResponseWriter;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The logs of one node's containers. Each request blocks a thread of its own. */
final class NodeLogs {

    /** The user of the API server's certificate from {@code pki init} and {@code up}. */
    private static final String API_SERVER = "kube-apiserver";

    private final String node;
    private final ApiClient client;
    private final Informer pods;

    /** Wakes each request that follows a log, with the key of its Pod. */
    private final Map<Semaphore, String> followers = new ConcurrentHashMap<>();

    NodeLogs(String node, ApiClient client, Informer pods) {
        this.node = node;
        this.client = client;
        this.pods = pods;
    }

    Optional<KubeObject> pod(String namespace, String name) {
        return pods.get(namespace, name);
    }

    /** Waits until the node knows its Pods, but not beyond a value of {@link System#nanoTime}. */
    void awaitPods(long endNanos) {
        var _ = pods.awaitSynced(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    /** Other users than the API server need the right that a kubelet asks for. */
    boolean allows(X509Certificate certificate) {
        String user = Subjects.commonName(certificate);
        List<String> groups = new ArrayList<>(Subjects.organizations(certificate));
        groups.add("system:authenticated");
        ObjectNode right =
                Json.of(
                        "verb",
                        "get",
                        "version",
                        "v1",
                        "resource",
                        "nodes",
                        "subresource",
                        "proxy",
                        "name",
                        node);
        return user.equals(API_SERVER)
                || client.isAllowed(
                        Json.of("user", user, "groups", groups, "resourceAttributes", right));
    }

    void changed(KubeObject pod) {
        followers.forEach((follower, key) -> {
            if (key.equals(pod.key())) {
                follower.release();
            }
        });
    }

    /**
     * With {@code follow}, this goes on until the container ends, or the Pod or the client is gone.
     *
     * @throws IllegalArgumentException if the container has no log yet; nothing has been sent then
     */
    void send(KubeObject known, String container, LogOptions options, ResponseWriter response) {
        JsonNode pod = current(known).orElse(known).tree();
        JsonNode state = SimulatedLog.state(pod, container, options.previous());
        byte[] text = SimulatedLog.text(SimulatedLog.lines(pod, container, state), options);
        response.start(200, List.of(Map.entry("Content-Type", "text/plain")));
        response.write(text);
        LogOptions rest = options.after(text.length);
        if (options.follow() && state.has("running") && !rest.isExhausted()) {
            response.flush();
            JsonNode ended =
                    Trees.find(awaitChange(known, container, state, response), "terminated");
            if (ended != null
                    && Trees.text(ended, "startedAt")
                            .equals(Trees.text(state, "running", "startedAt"))) {
                response.write(SimulatedLog.text(List.of(SimulatedLog.ending(ended)), rest));
            }
        }
        response.end();
    }

    /** Not from the informer, which may be behind the status that the client has seen. */
    private Optional<KubeObject> current(KubeObject pod) {
        try {
            return client.find(Resource.PODS, pod.namespace(), pod.name())
                    .filter(now -> now.uid().equals(pod.uid()));
        } catch (ApiException _) {
            // A node may not read a Pod that is gone, or one that was bound to it a moment ago.
            return pods.get(pod.key()).filter(now -> now.uid().equals(pod.uid()));
        }
    }

    /** The container's next state; null if it has none, or the client is gone. */
    private @Nullable JsonNode awaitChange(
            KubeObject pod, String container, JsonNode before, ResponseWriter response) {
        Semaphore changes = new Semaphore(0);
        followers.put(changes, pod.key());
        response.onClose(changes::release);
        try {
            while (!response.closed()) {
                JsonNode state =
                        current(pod)
                                .map(now -> SimulatedLog.state(now.tree(), container, false))
                                .orElse(null);
                if (!before.equals(state)) {
                    return state;
                }
                changes.acquireUninterruptibly();
                changes.drainPermits();
            }
            return null;
        } catch (IllegalArgumentException _) {
            return null;
        } finally {
            followers.remove(changes);
        }
    }
}
