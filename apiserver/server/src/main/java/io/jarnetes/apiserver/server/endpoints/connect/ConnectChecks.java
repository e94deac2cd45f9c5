package io.jarnetes.apiserver.server.endpoints.connect;

import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import io.jarnetes.apiserver.server.endpoints.request.Query;
import io.jarnetes.apiserver.server.endpoints.request.RequestInfo;
import io.jarnetes.apiserver.server.errors.ApiException;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.apiserver.server.tree.Meta;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The checks for logs, exec, attach, port-forward and proxy that come before a kubelet or a pod
 * would be called.
 */
public final class ConnectChecks {

    private final Registry registry;
    private final PodLogs logs;
    private final InstantSource clock;

    public ConnectChecks(Registry registry, InstantSource clock) {
        this.registry = registry;
        this.logs = new PodLogs(registry);
        this.clock = clock;
    }

    /**
     * Refuses invalid requests, and answers those that need no kubelet.
     *
     * @return whether the request is answered
     * @throws ApiException 404, 400
     */
    public boolean answered(ApiRequest request, ApiResponse response) throws InterruptedException {
        RequestInfo info = request.info();
        if (info.subresource().equals("log")) {
            return log(request, response);
        }
        if (info.subresource().equals("proxy")) {
            checkProxy(info);
            return false;
        }
        ObjectNode object = object(info, info.name()).tree();
        if (!info.subresource().equals("portforward")) {
            checkContainer(object, new Query(request.query()).text("container"));
        }
        if (!placed(object)) {
            throw ApiException.badRequest(
                    "pod " + Meta.name(object) + " does not have a host assigned");
        }
        return false;
    }

    private void checkProxy(RequestInfo info) {
        ProxyTarget target = ProxyTarget.of(info.resource(), info.name());
        ObjectNode object = object(info, target.name()).tree();
        if (info.resource().equals("services")) {
            target.checkBackends(registry, info.namespace(), object);
        } else if (info.resource().equals("pods")
                && object.path("status").path("podIP").asString("").isEmpty()) {
            throw ApiException.badRequest("address not allowed");
        }
    }

    private StoredObject object(RequestInfo info, String name) {
        return registry.store("", info.resource())
                .get(RequestContext.internal(info.namespace()), name, "");
    }

    private boolean log(ApiRequest request, ApiResponse response) throws InterruptedException {
        RequestInfo info = request.info();
        PodLogOptions options =
                PodLogOptions.of(new Query(request.query()), info.name(), clock.instant());
        StoredObject stored = object(info, info.name());
        ObjectNode pod = stored.tree();
        String container = checkContainer(pod, options.container());
        if (!placed(pod)) {
            response.start(204, List.of());
            response.end();
            return true;
        }
        if (!logs.simulated(pod.path("spec").path("nodeName").asString(""))) {
            return false;
        }
        logs.send(stored, container, options, response);
        return true;
    }

    /**
     * The error for a request that needs a real node or container: a sentence that kubectl prints
     * as it is.
     */
    public static ApiException needsRealNode(RequestInfo info) {
        if (info.resource().equals("nodes")) {
            return ApiException.notImplemented("simulated nodes have no kubelet to talk to");
        }
        return ApiException.notImplemented(
                "simulated nodes run no containers, so there "
                        + switch (info.subresource()) {
                            case "log" -> "are no logs";
                            case "exec" -> "is nowhere to run a command";
                            case "attach" -> "is no process to attach to";
                            case "portforward" -> "are no ports to forward";
                            default -> "is no server to connect to";
                        });
    }

    private static boolean placed(ObjectNode pod) {
        return !pod.path("spec").path("nodeName").asString("").isEmpty();
    }

    /** Finds the requested container; the only one if the client names none. */
    private static String checkContainer(ObjectNode pod, String asked) {
        List<String> names = new ArrayList<>();
        for (String field : List.of("containers", "initContainers", "ephemeralContainers")) {
            for (JsonNode each : pod.path("spec").path(field)) {
                names.add(each.path("name").asString(""));
            }
        }
        if (!asked.isEmpty() && !names.contains(asked)) {
            throw ApiException.badRequest(
                    "container " + asked + " is not valid for pod " + Meta.name(pod));
        }
        int containers = pod.path("spec").path("containers").size();
        int inits = pod.path("spec").path("initContainers").size();
        if (asked.isEmpty() && containers > 1) {
            throw ApiException.badRequest(
                    "a container name must be specified for pod "
                            + Meta.name(pod)
                            + ", choose one of: ["
                            + String.join(" ", names.subList(0, containers))
                            + "]"
                            + (inits == 0
                                    ? ""
                                    : " or one of the init containers: ["
                                            + String.join(
                                                    " ",
                                                    names.subList(containers, containers + inits))
                                            + "]"));
        }
        return asked.isEmpty() ? names.getFirst() : asked;
    }
}
