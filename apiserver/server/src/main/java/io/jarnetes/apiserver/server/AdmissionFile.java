package io.jarnetes.apiserver.server;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.server.admission.optional.UnversionedSettings;
import io.jarnetes.apiserver.server.admission.plugins.LimitedResources;
import io.jarnetes.apiserver.server.admission.podsecurity.PodSecurityConfig;
import io.jarnetes.apiserver.server.config.ConfigFormat;
import io.jarnetes.apiserver.server.reviews.HookCredentials;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * {@code --admission-control-config-file}: an AdmissionConfiguration, which has the settings of
 * some plugins. As upstream, it ignores the entries of plugins that have no settings or are off by
 * default and not enabled.
 */
final class AdmissionFile {

    private static final String GROUP = "apiserver.config.k8s.io/";

    /** Makes something of a plugin's settings, which are empty if it has none. */
    @FunctionalInterface
    interface Reader<T> {
        T read(byte[] settings) throws IOException;
    }

    /**
     * @param inline the settings, unless they are the whole file
     */
    private record Source(Path file, @Nullable JsonNode inline) {
        byte[] settings() throws IOException {
            return inline == null ? SavedText.readAsUtf8(file) : GoJson.compact(inline);
        }
    }

    private final Map<String, Source> sources;
    private final Map<String, HookCredentials> credentials = new HashMap<>();
    private final PodSecurityConfig podSecurity;
    private final LimitedResources limited;

    private AdmissionFile(Map<String, Source> sources, Log log) throws IOException {
        this.sources = sources;
        podSecurity =
                settings(
                        "PodSecurity",
                        text ->
                                text.length == 0
                                        ? PodSecurityConfig.NONE
                                        : PodSecurityConfig.read(text));
        limited =
                settings(
                        "ResourceQuota",
                        text ->
                                text.length == 0
                                        ? LimitedResources.NONE
                                        : LimitedResources.read(text));
        for (String half : List.of("Mutating", "Validating")) {
            String webhooks = half + "AdmissionWebhook";
            credentials.put(webhooks, settings(webhooks, text -> credentials(text, log)));
            // The policies' only setting is behind a closed feature gate, and is refused.
            String policies = half + "AdmissionPolicy";
            ConfigFormat empty =
                    new ConfigFormat(policies + "Configuration", List.of(GROUP + "v1"), "");
            settings(policies, text -> text.length == 0 ? Trees.object() : empty.read(text));
        }
    }

    /**
     * @param file null for none
     * @throws IOException when it, or a file that it names, can't be read
     * @throws IllegalArgumentException saying what is wrong in it
     */
    static AdmissionFile read(@Nullable Path file, Log log) throws IOException {
        Map<String, Source> sources;
        try {
            sources = file == null ? Map.of() : sources(file);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
        }
        return new AdmissionFile(sources, log);
    }

    private static Map<String, Source> sources(Path file) throws IOException {
        byte[] text = SavedText.readAsUtf8(file);
        Map<String, Source> sources = new HashMap<>();
        UnversionedSettings.pluginsOf(tree(text))
                .forEach(name -> sources.put(name, new Source(file, null)));
        if (!sources.isEmpty()) {
            return sources;
        }
        ConfigFormat format =
                new ConfigFormat(
                        "AdmissionConfiguration",
                        List.of(GROUP + "v1", GROUP + "v1alpha1", "apiserver.k8s.io/v1alpha1"),
                        """
                        plugins[].name string
                        plugins[].path string
                        plugins[].configuration any
                        """);
        for (JsonNode plugin : Trees.items(format.read(text), "plugins")) {
            String name = Trees.text(plugin, "name");
            String path = Trees.text(plugin, "path");
            if (plugin.hasNonNull("configuration")) {
                sources.putIfAbsent(name, new Source(file, plugin.path("configuration")));
            } else if (!path.isEmpty()) {
                sources.putIfAbsent(
                        name, new Source(file.toAbsolutePath().resolveSibling(path), null));
            }
        }
        return sources;
    }

    /**
     * @throws IllegalArgumentException with the names of the file and the plugin
     */
    <T> T settings(String plugin, Reader<T> reader) throws IOException {
        Source source = sources.get(plugin);
        try {
            byte[] text = source == null ? new byte[0] : source.settings();
            return reader.read(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "%scouldn't init admission plugin \"%s\": %s"
                            .formatted(
                                    source == null ? "" : source.file + ": ",
                                    plugin,
                                    e.getMessage()),
                    e);
        }
    }

    private static HookCredentials credentials(byte[] text, Log log) throws IOException {
        if (text.length == 0) {
            return HookCredentials.NONE;
        }
        boolean old = Trees.text(tree(text), "kind").equals("WebhookAdmission");
        ConfigFormat format =
                new ConfigFormat(
                        old ? "WebhookAdmission" : "WebhookAdmissionConfiguration",
                        List.of(GROUP + (old ? "v1alpha1" : "v1")),
                        "kubeConfigFile string");
        String kubeconfig = Trees.text(format.read(text), "kubeConfigFile");
        if (kubeconfig.isEmpty()) {
            return HookCredentials.NONE;
        }
        if (!Path.of(kubeconfig).isAbsolute()) {
            throw new IllegalArgumentException(
                    FieldError.invalid(
                                    "kubeConfigFile", kubeconfig, "must be an absolute file path")
                            .toString());
        }
        return HookCredentials.read(Path.of(kubeconfig), log);
    }

    private static JsonNode tree(byte[] text) {
        try {
            return Yaml.read(text).tree();
        } catch (YamlException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** The credentials of one of the two webhook plugins. */
    HookCredentials of(String plugin) {
        return credentials.getOrDefault(plugin, HookCredentials.NONE);
    }

    PodSecurityConfig podSecurity() {
        return podSecurity;
    }

    LimitedResources limited() {
        return limited;
    }
}
