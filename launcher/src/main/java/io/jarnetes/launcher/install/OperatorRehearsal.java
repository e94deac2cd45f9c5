package io.jarnetes.launcher.install;

import io.jarnetes.base.log.Log;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.net.server.ResponseWriter;
import io.jarnetes.net.server.WebRequest;
import io.jarnetes.net.server.WebServer;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * Trains the caches of {@code up} and kube-apiserver on what an operator's test begins with: a CRD
 * with CEL rules, server-side apply, and admission webhooks. This cuts the CPU time of the first
 * CEL rule and apply in {@code up} to a fifth. It adds 8 MB to that cache, and 8 MiB to the memory.
 */
@SuppressWarnings("InlineFormatString") // too long for a method
final class OperatorRehearsal {

    private static final String DEFINITIONS =
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String GROUP_VERSION = "/apis/example.com/v1";
    private static final String SHOPS = GROUP_VERSION + "/namespaces/default/shops";
    private static final String BOOKS = SHOPS + "/books";
    private static final List<String> PHASES = List.of("mutating", "validating");

    private static final String DEFINITION =
            """
            {"metadata": {"name": "shops.example.com"},
             "spec": {"group": "example.com", "scope": "Namespaced",
              "names": {"plural": "shops", "kind": "Shop", "shortNames": ["sh"]},
              "versions": [{"name": "v1", "served": true, "storage": true, "subresources": {"status": {}},
               "additionalPrinterColumns": [{"name": "Size", "type": "integer", "jsonPath": ".spec.size"}],
               "schema": {"openAPIV3Schema": {"type": "object", "properties": {
                "metadata": {"type": "object"},
                "spec": {"type": "object", "required": ["size"],
                 "x-kubernetes-validations": [{"rule": "self.size <= 5 || !has(self.ports)"},
                   {"rule": "self.ports.all(p, p.name.startsWith('h') && size(p.name) > 1)"}],
                 "properties": {
                  "size": {"type": "integer", "format": "int32", "minimum": 0},
                  "tier": {"type": "string", "enum": ["gold", "free"], "default": "free",
                   "x-kubernetes-validations": [{"rule": "self == oldSelf", "message": "immutable"}]},
                  "tags": {"type": "object", "additionalProperties": {"type": "string"}},
                  "ports": {"type": "array", "maxItems": 8,
                   "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["name"],
                   "items": {"type": "object", "required": ["name"], "properties": {
                    "name": {"type": "string", "maxLength": 15, "pattern": "^[a-z]+$"}}}}}},
                "status": {"type": "object",
                 "properties": {"since": {"type": "string", "format": "date-time"}}}}}}}]}}
            """;

    private static final String SHOP =
            """
            {"apiVersion": "example.com/v1", "kind": "Shop", "metadata": {"name": "books"},
             "spec": {"size": %s, "tags": {"a": "b"}, "ports": [{"name": "http"}]},
             "status": {"since": "2026-01-01T00:00:00Z"}}
            """;

    private static final String SETTINGS =
            """
            {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "books"}, "data": {"a": "b"}}
            """;

    /** The training has the lowest priority, so a call may time out, and is then repeated. */
    private static final String WEBHOOK =
            """
            {"metadata": {"name": "shops"},
             "webhooks": [{"name": "shops.example.com", "admissionReviewVersions": ["v1"],
              "sideEffects": "None", "failurePolicy": "Ignore",
              "clientConfig": {"url": "https://127.0.0.1:%s/%s", "caBundle": "%s"},
              "rules": [{"apiGroups": ["example.com"], "apiVersions": ["*"], "resources": ["shops"],
               "operations": ["CREATE", "UPDATE"]}]}]}
            """;

    private static final String MUTATION =
            "[{\"op\": \"add\", \"path\": \"/spec/tags/seen\", \"value\": \"yes\"}]";

    private final ApiClient api;
    private final Path pki;
    private final Set<String> calledWebhooks = ConcurrentHashMap.newKeySet();

    OperatorRehearsal(ApiClient api, Path pki) {
        this.api = api;
        this.pki = pki;
    }

    /** Takes the URL of an API server in another process, and the folder of its certificates. */
    public static void main(String[] args) throws IOException {
        Path pki = Path.of(args[1]);
        KubeConfig admin = KubeConfig.load(pki.resolve("admin.kubeconfig")).withServer(args[0]);
        try (ApiClient api = ApiClient.connect(admin, "rehearsal")) {
            new OperatorRehearsal(api, pki).play();
        }
    }

    void play() throws IOException {
        String definition =
                DEFINITIONS + "/" + api.create(DEFINITIONS, Json.parse(DEFINITION)).name();
        UpRehearsal.await(() -> KubeObject.of(api.get(definition)).conditionTrue("Established"));
        api.get(DEFINITIONS);
        // kubectl reads these before it applies anything.
        List.of(GROUP_VERSION, "/openapi/v3", "/openapi/v3" + GROUP_VERSION).forEach(api::text);
        api.create(SHOPS, Json.parse(SHOP.formatted(1)));
        api.get(SHOPS);
        apply(BOOKS + "/status", SHOP.formatted(1));
        apply("/api/v1/namespaces/default/configmaps/books", SETTINGS);
        breakRule();
        callWebhooks();
        api.delete(BOOKS, null);
    }

    private void apply(String path, String object) {
        api.submit(
                path + "?fieldManager=operator&force=true",
                ApiClient.Patch.APPLY,
                Json.parse(object));
    }

    private void breakRule() {
        try {
            apply(BOOKS, SHOP.formatted(6));
        } catch (ApiException e) {
            if (e.code() != 422) {
                throw e;
            }
        }
    }

    private void callWebhooks() throws IOException {
        Tls.Identity identity =
                Tls.Identity.read(
                        pki.resolve("kube-api-server.crt"), pki.resolve("kube-api-server.key"));
        SslContext tls = Tls.server(identity, Tls.Protocol.DEFAULT, "http/1.1");
        String ca = Base64.getEncoder().encodeToString(Files.readAllBytes(pki.resolve("ca.crt")));
        InetSocketAddress address = new InetSocketAddress("127.0.0.1", 0);
        try (WebServer server =
                new WebServer(
                        address, () -> tls, Thread::startVirtualThread, this::admit, Log.none())) {
            for (String phase : PHASES) {
                api.create(
                        configurations(phase),
                        Json.parse(WEBHOOK.formatted(server.port(), phase, ca)));
            }
            UpRehearsal.await(() -> {
                apply(BOOKS, SHOP.formatted(2));
                return calledWebhooks.size() == PHASES.size();
            });
        }
        PHASES.forEach(phase -> api.delete(configurations(phase) + "/shops", null));
    }

    private static String configurations(String phase) {
        return "/apis/admissionregistration.k8s.io/v1/" + phase + "webhookconfigurations";
    }

    private void admit(WebRequest request, ResponseWriter response) {
        ObjectNode review = Json.parse(request.body());
        ObjectNode verdict = Json.of("uid", review.remove("request").path("uid"), "allowed", true);
        if (request.path().equals("/mutating")) {
            verdict.put("patchType", "JSONPatch")
                    .put("patch", MUTATION.getBytes(StandardCharsets.UTF_8));
        }
        calledWebhooks.add(request.path());
        byte[] body = Json.bytes(review.set("response", verdict));
        response.sendText(200, "application/json", new String(body, StandardCharsets.UTF_8));
    }
}
