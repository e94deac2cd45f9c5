package io.jarnetes.benchmarks.apiserver;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/** The objects that the load consists of: ConfigMaps, Pods and custom resources. */
final class ApiObjects {
    static final String JSON = "application/json";
    static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
    static final String TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io";

    private static final long SERVED_SECONDS = 20;
    private static final long TRY_MILLIS = 20;

    /** Defines custom resources with the same content as ConfigMaps. */
    private static final String DEFINITION =
            """
            {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",\
            "metadata":{"name":"settings.bench.example.com"},"spec":{"group":"bench.example.com",\
            "scope":"Namespaced","names":{"plural":"settings","kind":"Setting"},"versions":[{\
            "name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object",\
            "properties":{"data":{"type":"object","additionalProperties":{"type":"string"}}}}}}]}}\
            """;

    private ApiObjects() {}

    static String collection(String namespace, String resource) {
        return "/api/v1/namespaces/" + namespace + "/" + resource;
    }

    /** Creates a namespace in which Pods can be created. */
    static void createNamespace(ApiProcess server, String name)
            throws IOException, InterruptedException {
        try (ApiConnection connection = server.connect()) {
            server.create(
                    connection,
                    "/api/v1/namespaces",
                    bytes("{\"metadata\":{\"name\":\"" + name + "\"}}"));
            // Pods need this account, and no controller is running to create it.
            server.create(
                    connection,
                    collection(name, "serviceaccounts"),
                    bytes("{\"metadata\":{\"name\":\"default\"}}"));
        }
    }

    /** Defines a kind of custom resource, and waits until it is served. */
    static void define(ApiProcess server) throws IOException, InterruptedException {
        try (ApiConnection connection = server.connect()) {
            server.create(
                    connection,
                    "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                    bytes(DEFINITION));
            String path = customCollection("default");
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(SERVED_SECONDS);
            while (ApiProcess.get(connection, path, "*/*") != 200) {
                if (System.nanoTime() > deadline) {
                    throw new IllegalStateException(path + " isn't served");
                }
                TimeUnit.MILLISECONDS.sleep(TRY_MILLIS);
            }
        }
    }

    static ApiRequests.Form configMaps(String namespace) {
        return settings(collection(namespace, "configmaps"), "");
    }

    /** Creates custom resources with the same content as the ConfigMaps. */
    static ApiRequests.Form customResources(String namespace) {
        return settings(
                customCollection(namespace),
                "\"apiVersion\":\"bench.example.com/v1\",\"kind\":\"Setting\",");
    }

    static String customCollection(String namespace) {
        return "/apis/bench.example.com/v1/namespaces/" + namespace + "/settings";
    }

    /**
     * @param type the JSON fields for apiVersion and kind
     */
    private static ApiRequests.Form settings(String path, String type) {
        String settings = "a line of settings\\n".repeat(16);
        return new ApiRequests.Form(
                "POST",
                201,
                number -> path,
                number ->
                        bytes(
                                "{"
                                        + type
                                        + "\"metadata\":{\"name\":\"settings-"
                                        + number
                                        + "\",\"labels\":{\"app\":\"web\"}},\"data\":{\"settings\":\""
                                        + settings
                                        + "\"}}"));
    }

    static ApiRequests.Form pods(String namespace) {
        String rest =
                """
                ","labels":{"app":"web","pod-template-hash":"7d9c8b6f5d"}},"spec":{"containers":[{\
                "name":"web","image":"registry.example/web:1.2.3","ports":[{"containerPort":8080}],\
                "env":[{"name":"MODE","value":"production"},{"name":"POD","valueFrom":{"fieldRef":\
                {"fieldPath":"metadata.name"}}}],"resources":{"requests":{"cpu":"100m","memory":\
                "128Mi"},"limits":{"memory":"256Mi"}},"readinessProbe":{"httpGet":{"path":"/ready",\
                "port":8080}},"volumeMounts":[{"name":"settings","mountPath":"/etc/web"}]}],\
                "volumes":[{"name":"settings","configMap":{"name":"settings"}}]}}\
                """;
        return new ApiRequests.Form(
                "POST",
                201,
                number -> collection(namespace, "pods"),
                number -> bytes("{\"metadata\":{\"name\":\"web-" + number + rest));
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
