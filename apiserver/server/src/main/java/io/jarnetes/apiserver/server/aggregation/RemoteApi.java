package io.jarnetes.apiserver.server.aggregation;

import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.client.RemoteServer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One version of a group that another server serves.
 *
 * @param name of its APIService
 * @param available whether the last check succeeded
 * @param simulated whether the server's pods are simulated, so that the API has no resources
 */
record RemoteApi(
        String name,
        GroupVersion version,
        JsonNode spec,
        boolean available,
        boolean simulated,
        RemoteServer server) {

    /** The reason why an API is Available though its server doesn't run. */
    static final String SIMULATED = "Simulated";

    private static GroupVersion version(ObjectNode service) {
        return new GroupVersion(
                Trees.text(service, "spec", "group"), Trees.text(service, "spec", "version"));
    }

    /** The condition Available of an APIService; empty if it has none. */
    static JsonNode availability(ObjectNode service) {
        return Trees.items(service, "status", "conditions").stream()
                .filter(each -> Trees.text(each, "type").equals("Available"))
                .findFirst()
                .orElse(Trees.object());
    }

    static RemoteApi of(ObjectNode service, RemoteServer server) {
        JsonNode condition = availability(service);
        return new RemoteApi(
                Trees.name(service),
                version(service),
                service.path("spec"),
                Trees.text(condition, "status").equals("True"),
                Trees.text(condition, "reason").equals(SIMULATED),
                server);
    }

    String serviceName() {
        return Trees.text(spec, "service", "name");
    }

    String serviceNamespace() {
        return Trees.text(spec, "service", "namespace");
    }

    int port() {
        return (int) Trees.number(spec, 443, "service", "port");
    }

    int priority() {
        return (int) Trees.number(spec, 0, "groupPriorityMinimum");
    }

    int versionPriority() {
        return (int) Trees.number(spec, 0, "versionPriority");
    }

    /** The path below which the other server serves this version. */
    String path() {
        return version.path();
    }
}
