package io.jarnetes.kubeclient.component;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.access.TokenReview;
import java.nio.charset.StandardCharsets;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Asks the apiserver whose bearer token this is, and whether that user may read a path. */
final class DelegatedAuth {

    /**
     * @param code 200, 401, 403 or 500
     * @param body a metav1.Status for all but 200
     */
    record Verdict(int code, String body) {}

    private final ApiClient client;

    DelegatedAuth(ApiClient client) {
        this.client = client;
    }

    Verdict check(String authorization, String path) {
        try {
            String user = "system:anonymous";
            List<String> groups = List.of("system:unauthenticated");
            if (authorization.startsWith("Bearer ")) {
                TokenReview review = review(authorization.substring("Bearer ".length()).strip());
                if (!review.authenticated()) {
                    return status(401, "Unauthorized", "Unauthorized");
                }
                user = review.username();
                groups = review.groups();
            }
            if (allowed(user, groups, path)) {
                return new Verdict(200, "");
            }
            return status(
                    403,
                    "Forbidden",
                    "forbidden: User \"" + user + "\" cannot get path \"" + path + "\"");
        } catch (ApiException e) {
            return status(500, "InternalError", "Internal Server Error: \"" + path + "\"");
        }
    }

    private TokenReview review(String token) {
        return new TokenReview(
                client.create(
                        "/apis/authentication.k8s.io/v1/tokenreviews",
                        Json.of(
                                "apiVersion",
                                "authentication.k8s.io/v1",
                                "kind",
                                "TokenReview",
                                "spec",
                                Json.of("token", token))));
    }

    private boolean allowed(String user, List<String> groups, String path) {
        ObjectNode spec =
                Json.of(
                        "user",
                        user,
                        "groups",
                        groups,
                        "nonResourceAttributes",
                        Json.of("path", path, "verb", "get"));
        return client.isAllowed(spec);
    }

    private static Verdict status(int code, String reason, String message) {
        ObjectNode status =
                Json.of(
                        "kind",
                        "Status",
                        "apiVersion",
                        "v1",
                        "metadata",
                        Trees.object(),
                        "status",
                        "Failure",
                        "message",
                        message,
                        "reason",
                        reason);
        if (code == 403) {
            status.set("details", Trees.object());
        }
        status.put("code", code);
        return new Verdict(code, new String(Json.bytes(status), StandardCharsets.UTF_8) + "\n");
    }
}
