package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.tests.support.Eventually;
import java.nio.file.Path;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** A {@link ServedApi} that is ready, with an administrator's client. In bodies, ' stands for ". */
final class ReadyApi implements AutoCloseable {

    static final String SERVICES = "/api/v1/namespaces/default/services";
    static final String DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    static final String API_SERVICES = "/apis/apiregistration.k8s.io/v1/apiservices";

    final ServedApi server;
    final ServedClient client;

    ReadyApi(Path dir, FakeEtcdKv etcd, String... flags) throws Exception {
        server = new ServedApi(dir, etcd, flags);
        client = new ServedClient(server.url());
        Eventually.until("a ready server", () -> call("GET", "/readyz", "").status() == 200);
    }

    /** Besides HTTP's methods there are MERGE, APPLY and TABLE. */
    ServedClient.Reply call(String method, String path, String body) {
        String type =
                switch (method) {
                    case "MERGE" -> "application/merge-patch+json";
                    case "APPLY" -> "application/apply-patch+yaml";
                    default -> "application/json";
                };
        String verb =
                switch (method) {
                    case "MERGE", "APPLY" -> "PATCH";
                    case "TABLE" -> "GET";
                    default -> method;
                };
        String accept = method.equals("TABLE") ? ";as=Table;v=v1;g=meta.k8s.io" : "";
        Map<String, String> headers =
                Map.of(
                        "Authorization",
                        "Bearer admin",
                        "Content-Type",
                        type,
                        "Accept",
                        "application/json" + accept);
        return assertDoesNotThrow(() -> client.call(verb, path, headers, body.replace('\'', '"')));
    }

    /** A request that must succeed. */
    JsonNode ok(String method, String path, String body) {
        ServedClient.Reply reply = call(method, path, body);
        assertThat(reply.status()).as("%s %s: %s", method, path, reply.body()).isBetween(200, 299);
        return reply.json();
    }

    JsonNode get(String path) {
        return ok("GET", path, "");
    }

    /** Creates the object, or replaces its content. */
    void apply(String path, String object) {
        ok("APPLY", path + "?fieldManager=test&force=true", object);
    }

    void await(String path, int status) {
        Eventually.until(
                path + " to answer " + status, () -> call("GET", path, "").status() == status);
    }

    @Override
    public void close() {
        client.close();
        server.close();
    }
}
