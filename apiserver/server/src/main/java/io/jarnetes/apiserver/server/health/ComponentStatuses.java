package io.jarnetes.apiserver.server.health;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.storage.Listing;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.Urls;
import io.jarnetes.net.dial.SocketDialer;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * The store of ComponentStatuses: whether the other programs listen on this machine, and whether
 * etcd answers.
 */
public final class ComponentStatuses implements Store {

    private static final GroupResource RESOURCE = new GroupResource("", "componentstatuses");
    private static final Duration DIAL_LIMIT = Duration.ofSeconds(1);

    private final Map<String, Supplier<Optional<String>>> checks = new LinkedHashMap<>();

    /**
     * @param ports of the other programs
     * @param etcd a check for each etcd cluster
     */
    public ComponentStatuses(ComponentPorts ports, List<HealthCheck> etcd) {
        checks.put("scheduler", () -> refusal(ports.scheduler()));
        checks.put("controller-manager", () -> refusal(ports.controllerManager()));
        for (int i = 0; i < etcd.size(); i++) {
            checks.put("etcd-" + i, etcd.get(i).failure());
        }
    }

    private static Optional<String> refusal(int port) {
        String here = InetAddress.getLoopbackAddress().getHostAddress();
        try {
            SocketDialer.tcp(here, port, DIAL_LIMIT).close();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(
                    "Get \"https://" + Urls.hostPort(here, port) + "/healthz\": " + e.getMessage());
        }
    }

    @Override
    public GroupResource resource() {
        return RESOURCE;
    }

    @Override
    public StoredObject get(RequestContext context, String name, String resourceVersion) {
        Supplier<Optional<String>> check = checks.get(name);
        if (check == null) {
            throw ApiException.notFound(new GroupResource("", "componentstatus"), name);
        }
        return status(name, check.get());
    }

    @Override
    public Listing list(RequestContext context, ListOptions options) {
        List<StoredObject> all =
                checks.entrySet().stream()
                        .map(check -> status(check.getKey(), check.getValue().get()))
                        .toList();
        return new Listing(all, "", "", null);
    }

    private static StoredObject status(String name, Optional<String> failure) {
        ObjectNode object = Trees.object().put("kind", "ComponentStatus").put("apiVersion", "v1");
        object.putObject("metadata").put("name", name);
        object.putArray("conditions")
                .addObject()
                .put("type", "Healthy")
                .put("status", failure.isEmpty() ? "True" : "False")
                .put("message", failure.orElse("ok"));
        return new StoredObject("", 0, object.toString().getBytes(StandardCharsets.UTF_8));
    }
}
