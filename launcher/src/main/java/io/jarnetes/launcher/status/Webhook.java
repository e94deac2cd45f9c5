package io.jarnetes.launcher.status;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.launcher.advice.Cures;
import io.jarnetes.launcher.advice.Finding;
import io.jarnetes.launcher.challenge.files.ChallengeFiles;
import io.jarnetes.launcher.network.Answer;
import io.jarnetes.launcher.observe.Survey;
import io.jarnetes.net.dial.SocketDialer;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * One admission webhook.
 *
 * @param kind the kind of its configuration, as kubectl spells it
 * @param owner the name of its configuration
 */
record Webhook(String kind, String owner, JsonNode tree) {

    private static final Pattern ON_LOOPBACK =
            Pattern.compile("https://(localhost|127\\.0\\.0\\.1):(\\d+)(/.*)?");

    String name() {
        return Trees.text(tree, "name");
    }

    Finding finding(String why, String effect, Cures cures) {
        return new Finding(
                "webhook",
                "the webhook %s of %s/%s %s".formatted(name(), kind, owner, why),
                List.of(effect),
                List.of(cures.kubectl("delete", kind, owner)));
    }

    /**
     * Why the webhook can't answer; empty if it may answer, or if its failure blocks no request.
     */
    Optional<String> whyUnreachable(Survey survey) {
        if (Trees.text(tree, "failurePolicy").equals("Ignore")
                || Trees.items(tree, "rules").isEmpty()) {
            return Optional.empty();
        }
        JsonNode client = tree.path("clientConfig");
        return (client.has("service")
                        ? checkService(survey, client.path("service"))
                        : checkUrl(survey, Trees.text(client, "url")))
                .map(why -> "can't answer: " + why);
    }

    private static Optional<String> checkService(Survey survey, JsonNode reference) {
        String namespace = Trees.text(reference, "namespace");
        String name = Trees.text(reference, "name");
        String subject = "the Service " + namespace + "/" + name;
        // The API server doesn't validate these names, so they may be illegal in a URL.
        if (!(namespace + name).matches("[a-z0-9-]+")) {
            return Optional.of(subject + " doesn't exist");
        }
        Answer service = survey.get("/api/v1/namespaces/%s/services/%s".formatted(namespace, name));
        if (service.code() == 404) {
            return Optional.of(subject + " doesn't exist");
        }
        Answer slices =
                survey.get(
                        "/apis/discovery.k8s.io/v1/namespaces/%s/endpointslices?labelSelector=kubernetes.io%%2Fservice-name%%3D%s"
                                .formatted(namespace, name));
        boolean served =
                slices.items().stream()
                        .flatMap(slice -> Trees.items(slice, "endpoints").stream())
                        .anyMatch(endpoint ->
                                endpoint.path("conditions").path("ready").asBoolean(true));
        return served
                        || !slices.ok()
                        || Trees.text(service.json(), "spec", "type").equals("ExternalName")
                ? Optional.empty()
                : Optional.of(subject + " has no ready endpoints");
    }

    /** Tests only loopback URLs. Other hosts may look different from the API server's network. */
    private static Optional<String> checkUrl(Survey survey, String url) {
        Matcher parts = ON_LOOPBACK.matcher(url);
        // A challenge's author mustn't be able to make us connect to a port.
        if (survey.elsewhere()
                || !parts.matches()
                || ChallengeFiles.isChallenge(survey.options().dataDir())) {
            return Optional.empty();
        }
        try {
            SocketDialer.tcp(parts.group(1), Integer.parseInt(parts.group(2)), survey.limit())
                    .close();
            return Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            return Optional.of("nothing listens at " + url);
        }
    }
}
