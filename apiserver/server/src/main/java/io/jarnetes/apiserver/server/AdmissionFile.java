package io.jarnetes.apiserver.server;

import io.jarnetes.apiserver.server.admission.plugins.LimitedResources;
import io.jarnetes.apiserver.server.admission.podsecurity.PodSecurityConfig;
import io.jarnetes.apiserver.server.reviews.HookCredentials;
import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.kubemodel.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * {@code --admission-control-config-file}: an AdmissionConfiguration, which has the settings of
 * some plugins. As upstream, it ignores the entries of other plugins.
 *
 * @param credentials of the two webhook plugins, by their names
 */
record AdmissionFile(
        Map<String, HookCredentials> credentials,
        PodSecurityConfig podSecurity,
        LimitedResources limited) {

    private static final String GROUP = "apiserver.config.k8s.io/";

    /**
     * @param file null for none
     * @throws IOException when it, or a file that it names, can't be read
     * @throws IllegalArgumentException saying what is wrong in it
     */
    static AdmissionFile read(@Nullable Path file) throws IOException {
        Map<String, HookCredentials> credentials = new HashMap<>();
        PodSecurityConfig podSecurity = PodSecurityConfig.NONE;
        LimitedResources limited = LimitedResources.NONE;
        if (file == null) {
            return new AdmissionFile(credentials, podSecurity, limited);
        }
        for (JsonNode plugin : Trees.items(tree(file, "AdmissionConfiguration"), "plugins")) {
            String name = Trees.text(plugin, "name");
            if (!plugin.path("configuration").isObject() && Trees.text(plugin, "path").isEmpty()) {
                continue;
            }
            switch (name) {
                case "PodSecurity" -> podSecurity = settings(file, plugin, PodSecurityConfig::read);
                case "ResourceQuota" -> limited = settings(file, plugin, LimitedResources::read);
                case "MutatingAdmissionWebhook", "ValidatingAdmissionWebhook" ->
                        credentials.put(name, credentials(file, plugin));
                default -> {}
            }
        }
        return new AdmissionFile(credentials, podSecurity, limited);
    }

    /** The file that has a plugin's settings; null if they stand in its entry. */
    private static @Nullable Path ownFile(Path file, JsonNode plugin) {
        return plugin.path("configuration").isObject()
                ? null
                : file.toAbsolutePath().resolveSibling(Trees.text(plugin, "path"));
    }

    private static <T> T settings(Path file, JsonNode plugin, Function<byte[], T> reader)
            throws IOException {
        Path own = ownFile(file, plugin);
        try {
            return reader.apply(
                    own == null
                            ? GoJson.compact(plugin.path("configuration"))
                            : Files.readAllBytes(own));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "%s: couldn't init admission plugin \"%s\": %s"
                            .formatted(
                                    own == null ? file : own,
                                    Trees.text(plugin, "name"),
                                    e.getMessage()),
                    e);
        }
    }

    private static HookCredentials credentials(Path file, JsonNode plugin) throws IOException {
        Path own = ownFile(file, plugin);
        JsonNode configuration =
                own == null
                        ? plugin.path("configuration")
                        : tree(own, "WebhookAdmissionConfiguration");
        String kubeconfig = Trees.text(configuration, "kubeConfigFile");
        if (kubeconfig.isEmpty()) {
            return HookCredentials.NONE;
        }
        if (!Path.of(kubeconfig).isAbsolute()) {
            throw new IllegalArgumentException(
                    "kubeConfigFile: Invalid value: \""
                            + kubeconfig
                            + "\": must be an absolute file path");
        }
        return HookCredentials.read(Path.of(kubeconfig));
    }

    private static JsonNode tree(Path file, String kind) throws IOException {
        JsonNode tree;
        try {
            tree = Yaml.read(Files.readAllBytes(file)).tree();
        } catch (YamlException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
        if (!Trees.text(tree, "kind").equals(kind)
                || !Trees.text(tree, "apiVersion").startsWith(GROUP)) {
            throw new IllegalArgumentException(
                    "%s: no kind \"%s\" is registered for version \"%s\": write apiVersion: %sv1, kind: %s"
                            .formatted(
                                    file,
                                    Trees.text(tree, "kind"),
                                    Trees.text(tree, "apiVersion"),
                                    GROUP,
                                    kind));
        }
        return tree;
    }

    HookCredentials of(String plugin) {
        return credentials.getOrDefault(plugin, HookCredentials.NONE);
    }
}
