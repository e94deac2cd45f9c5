package io.jarnetes.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Serves the webhooks of {@code gadget-operator.yaml}, and one that denies everything. */
record GadgetWebhooks(HttpsServer server, WebhookRedirect redirect) implements AutoCloseable {

    /**
     * @param name the value of the label {@code by} that it gives to new Gadgets
     */
    static GadgetWebhooks start(JarnetesCluster cluster, String name) throws IOException {
        HttpsServer server =
                HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        WebhookRedirect redirect =
                cluster.redirectWebhooks("ops", "hooks", server.getAddress().getPort());
        server.setHttpsConfigurator(new HttpsConfigurator(redirect.sslContext()));
        KubernetesSerialization json = cluster.client().getKubernetesSerialization();
        server.createContext(
                "/",
                exchange -> {
                    GenericKubernetesResource review =
                            json.unmarshal(
                                    exchange.getRequestBody(), GenericKubernetesResource.class);
                    Map<String, Object> response =
                            new HashMap<>(
                                    switch (exchange.getRequestURI().getPath()) {
                                        case "/mutate" -> labelled(name, json);
                                        case "/convert" -> converted(review);
                                        default ->
                                                Map.of(
                                                        "status",
                                                        Map.of(
                                                                "code",
                                                                409,
                                                                "message",
                                                                "no gadgets today"));
                                    });
                    response.put("uid", review.get("request", "uid"));
                    review.setAdditionalProperties(Map.of("response", response));
                    byte[] body = json.asJson(review).getBytes(UTF_8);
                    exchange.sendResponseHeaders(200, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
        server.start();
        return new GadgetWebhooks(server, redirect);
    }

    private static Map<String, Object> labelled(String name, KubernetesSerialization json) {
        Map<String, Object> add =
                Map.of("op", "add", "path", "/metadata/labels", "value", Map.of("by", name));
        byte[] patch = json.asJson(List.of(add)).getBytes(UTF_8);
        return Map.of("allowed", true, "patchType", "JSONPatch", "patch", patch);
    }

    private static Map<String, Object> converted(GenericKubernetesResource review) {
        List<Map<String, Object>> objects = review.get("request", "objects");
        objects.forEach(each -> each.put("apiVersion", review.get("request", "desiredAPIVersion")));
        return Map.of("result", Map.of("status", "Success"), "convertedObjects", objects);
    }

    @Override
    public void close() {
        redirect.close();
        server.stop(0);
    }
}
