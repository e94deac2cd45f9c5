package io.jarnetes.apiserver.server.endpoints.connect;

import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import io.jarnetes.apiserver.server.errors.ApiException;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.storage.ObjectWatch;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.apiserver.server.storage.WatchEvent;
import io.jarnetes.kubemodel.Trees;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * {@code pods/log} of Pods on simulated nodes, which the API server answers itself: a simulated
 * node has no kubelet to ask.
 */
final class PodLogs {

    private static final String RUNTIME = "simulated://";
    private static final Duration SLICE = Duration.ofSeconds(30);

    private final Registry registry;

    PodLogs(Registry registry) {
        this.registry = registry;
    }

    /** Whether the node says that its containers are simulated. */
    boolean simulated(String node) {
        try {
            JsonNode tree =
                    registry.store("", "nodes").get(RequestContext.internal(""), node, "0").tree();
            return Trees.text(tree, "status", "nodeInfo", "containerRuntimeVersion")
                    .startsWith(RUNTIME);
        } catch (ApiException e) {
            if (e.is("NotFound")) {
                return false;
            }
            throw e;
        }
    }

    /**
     * Sends the log. With {@code follow}, this goes on until the container ends, the Pod is gone,
     * or client or server close the connection.
     *
     * @param container the name of one of the Pod's containers
     * @throws ApiException where the container has no log yet
     */
    void send(StoredObject pod, String container, PodLogOptions options, ApiResponse response)
            throws InterruptedException {
        JsonNode tree = pod.tree();
        JsonNode state = SimulatedLog.state(tree, container, options.previous());
        byte[] text = SimulatedLog.text(SimulatedLog.lines(tree, container, state), options);
        response.start(200, List.of(Map.entry("Content-Type", "text/plain")));
        response.write(text);
        Long limit = options.limitBytes();
        boolean whole = limit != null && text.length >= limit;
        if (options.follow() && state.has("running") && !whole) {
            response.flush();
            follow(pod, container, state, options, response);
        }
        response.end();
    }

    private void follow(
            StoredObject pod,
            String container,
            JsonNode state,
            PodLogOptions options,
            ApiResponse response)
            throws InterruptedException {
        JsonNode tree = pod.tree();
        ListOptions one =
                new ListOptions(
                        "",
                        "metadata.name=" + Trees.name(tree),
                        String.valueOf(pod.revision()),
                        "",
                        0,
                        "",
                        false,
                        null,
                        null);
        try (ObjectWatch stream =
                registry.store("", "pods")
                        .watch(RequestContext.internal(Trees.namespace(tree)), one)) {
            response.onClose(stream::close);
            while (!response.closed()) {
                List<WatchEvent> events = stream.next(SLICE);
                for (WatchEvent event : events) {
                    JsonNode now = state(event, Trees.uid(tree), container);
                    if (now == null || !state.equals(now)) {
                        end(now, state, options, response);
                        return;
                    }
                }
                if (events.isEmpty() && stream.ended()) {
                    return;
                }
            }
        }
    }

    /** The container's state after the event; null when the Pod is gone. */
    private static @Nullable JsonNode state(WatchEvent event, String uid, String container) {
        if (!(event instanceof WatchEvent.Change change)
                || change.type() == WatchEvent.Type.DELETED) {
            return null;
        }
        JsonNode tree = change.object().tree();
        try {
            return Trees.uid(tree).equals(uid) ? SimulatedLog.state(tree, container, false) : null;
        } catch (ApiException gone) {
            return null;
        }
    }

    private static void end(
            @Nullable JsonNode now, JsonNode before, PodLogOptions options, ApiResponse response) {
        JsonNode terminated = Trees.find(now, "terminated");
        boolean same =
                Trees.text(terminated, "startedAt")
                        .equals(Trees.text(before, "running", "startedAt"));
        if (terminated != null && same) {
            PodLogOptions rest =
                    new PodLogOptions("", false, false, options.timestamps(), null, null, null);
            response.write(SimulatedLog.text(List.of(SimulatedLog.ending(terminated)), rest));
        }
    }
}
