package io.jarnetes.apiserver.server.admission.plugins;

import io.jarnetes.kubemodel.Trees;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Limits a pod to the Secrets that its service account lists. */
final class SecretReferences {

    private SecretReferences() {}

    /** Why an account that lists its secrets may not use those in the spec; empty if it may. */
    static Optional<String> refusedTo(JsonNode account, JsonNode spec) {
        Set<String> own = names(account, "secrets");
        return Trees.items(spec, "volumes").stream()
                .filter(volume -> volume.has("secret"))
                .map(volume -> Trees.text(volume, "secret", "secretName"))
                .filter(secret -> !own.contains(secret))
                .findFirst()
                .map(secret -> "volume with " + quoted(secret))
                .or(() -> inContainers("init container ", spec.path("initContainers"), own))
                .or(() -> inContainers("container ", spec.path("containers"), own))
                .map(what -> refusal(what, account, "secret"))
                .or(() -> inPullSecrets(account, spec));
    }

    /** The same for the ephemeral containers. */
    static Optional<String> refusedToDebuggers(JsonNode account, JsonNode spec) {
        Set<String> own = names(account, "secrets");
        return inContainers("ephemeral container ", spec.path("ephemeralContainers"), own)
                .map(what -> refusal(what, account, "secret"));
    }

    private static String refusal(String what, JsonNode account, String kind) {
        return "%s is not allowed because service account %s does not reference that %s"
                .formatted(what, Trees.name(account), kind);
    }

    private static Optional<String> inPullSecrets(JsonNode account, JsonNode spec) {
        Set<String> own = names(account, "imagePullSecrets");
        List<JsonNode> pulled = Trees.items(spec, "imagePullSecrets");
        for (int i = 0; i < pulled.size(); i++) {
            String name = Trees.text(pulled.get(i), "name");
            if (!own.contains(name)) {
                String what = "imagePullSecrets[%d].name=\"%s\"".formatted(i, name);
                return Optional.of(refusal(what, account, "imagePullSecret"));
            }
        }
        return Optional.empty();
    }

    private static Optional<String> inContainers(
            String word, JsonNode containers, Set<String> own) {
        return containers
                .valueStream()
                .flatMap(each ->
                        inContainer(each, own)
                                .map(what -> word + Trees.text(each, "name") + what)
                                .stream())
                .findFirst();
    }

    private static Optional<String> inContainer(JsonNode container, Set<String> own) {
        for (JsonNode env : Trees.items(container, "env")) {
            JsonNode reference = Trees.find(env, "valueFrom", "secretKeyRef");
            String name = Trees.text(reference, "name");
            if (reference != null && !own.contains(name)) {
                String variable = Trees.text(env, "name");
                return Optional.of(" with envVar " + variable + " referencing " + quoted(name));
            }
        }
        for (JsonNode from : Trees.items(container, "envFrom")) {
            String name = Trees.text(from, "secretRef", "name");
            if (from.has("secretRef") && !own.contains(name)) {
                return Optional.of(" with envFrom referencing " + quoted(name));
            }
        }
        return Optional.empty();
    }

    private static String quoted(String secret) {
        return "secret.secretName=\"" + secret + "\"";
    }

    private static Set<String> names(JsonNode account, String list) {
        Set<String> names = new HashSet<>();
        Trees.items(account, list).forEach(each -> names.add(Trees.text(each, "name")));
        return names;
    }
}
