package io.jarnetes.scheduler;

import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.scheduler.framework.Profile;
import io.jarnetes.scheduler.plugins.DefaultPlugins;
import io.jarnetes.scheduler.plugins.PluginArguments;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * A KubeSchedulerConfiguration (kubescheduler.config.k8s.io/v1): connection, leader election,
 * backoff, and profiles with disabled plugins and weights.
 *
 * @param kubeconfig empty where it names none
 * @param leaderElection fields by name
 */
record ConfigFile(
        String kubeconfig,
        Map<String, String> leaderElection,
        List<Profile> profiles,
        Duration firstBackoff,
        Duration lastBackoff) {

    static final ConfigFile EMPTY =
            new ConfigFile(
                    "",
                    Map.of(),
                    List.of(DefaultPlugins.profile()),
                    Duration.ofSeconds(1),
                    Duration.ofSeconds(10));

    private static final String VERSION = "kubescheduler.config.k8s.io/v1";
    private static final String KIND = "KubeSchedulerConfiguration";

    /** How upstream's errors refer to the types that it can decode. */
    private static final String SCHEME =
            "k8s.io/kubernetes/pkg/scheduler/apis/config/scheme/scheme.go:29";

    /**
     * @param name the name of the text in errors
     * @throws IOException with upstream's message if the text isn't a configuration, or not a valid
     *     one
     */
    static ConfigFile parse(String text, String name) throws IOException {
        Yaml.Document document;
        try {
            document = Yaml.read(text.getBytes(StandardCharsets.UTF_8));
        } catch (YamlException e) {
            throw new IOException(name + ": not YAML: " + e.getMessage(), e);
        }
        JsonNode tree = document.tree().isNull() ? Trees.object() : document.tree();
        List<String> strict = new ArrayList<>(document.strictErrors());
        known(tree, text);
        strict.addAll(ConfigSchema.unknown(tree));
        if (!strict.isEmpty()) {
            throw new IOException("strict decoding error: " + String.join(", ", strict));
        }
        ConfigValidation.check(tree);
        return new ConfigFile(
                Trees.scalar(tree, "clientConnection", "kubeconfig"),
                strings(tree.path("leaderElection")),
                profiles(tree),
                Duration.ofSeconds(Trees.integer(tree, 1, "podInitialBackoffSeconds")),
                Duration.ofSeconds(Trees.integer(tree, 10, "podMaxBackoffSeconds")));
    }

    private static void known(JsonNode tree, String text) throws IOException {
        if (!tree.isObject()) {
            throw new IOException(
                    "couldn't get version/kind; json parse error: json: cannot unmarshal "
                            + (tree.isArray() ? "array" : tree.isString() ? "string" : "number")
                            + " into Go value of type struct { APIVersion string"
                            + " \"json:\\\"apiVersion,omitempty\\\"\"; Kind string"
                            + " \"json:\\\"kind,omitempty\\\"\" }");
        }
        String version = Trees.scalar(tree, "apiVersion");
        String kind = Trees.scalar(tree, "kind");
        if (kind.isEmpty() || version.isEmpty()) {
            throw new IOException(
                    "Object '%s' is missing in '%s'"
                            .formatted(kind.isEmpty() ? "Kind" : "apiVersion", text));
        }
        if (!version.equals(VERSION) || !kind.equals(KIND)) {
            throw new IOException(
                    "no kind \"%s\" is registered for version \"%s\" in scheme \"%s\""
                            .formatted(kind, version, SCHEME));
        }
    }

    private static Map<String, String> strings(JsonNode object) {
        Map<String, String> strings = new HashMap<>();
        object.properties().forEach(e -> strings.put(e.getKey(), Trees.scalar(e.getValue())));
        return strings;
    }

    private static List<Profile> profiles(JsonNode tree) {
        int percentage = Trees.integer(tree, 0, "percentageOfNodesToScore");
        List<Profile> profiles = new ArrayList<>();
        for (JsonNode profile : tree.path("profiles")) {
            profiles.add(
                    profile(
                            profile,
                            Trees.integer(profile, percentage, "percentageOfNodesToScore")));
        }
        return profiles.isEmpty()
                ? List.of(
                        DefaultPlugins.profile(
                                DefaultPlugins.SCHEDULER_NAME,
                                Set.of(),
                                Set.of(),
                                Map.of(),
                                PluginArguments.DEFAULT,
                                percentage))
                : profiles;
    }

    private static Profile profile(JsonNode profile, int percentage) {
        String name = Trees.scalar(profile, "schedulerName");
        PluginSelection plugins = new PluginSelection(profile.path("plugins"));
        PluginArguments arguments = PluginArguments.of(profile.path("pluginConfig"));
        return DefaultPlugins.profile(
                name.isEmpty() ? DefaultPlugins.SCHEDULER_NAME : name,
                plugins.disabled("filter"),
                plugins.disabled("score"),
                plugins.weights(),
                plugins.isOn("DefaultPreemption", "postFilter")
                        ? arguments
                        : arguments.withoutPreemption(),
                percentage);
    }
}
