package io.jarnetes.apiserver.server.admission.optional;

import io.jarnetes.apiserver.server.config.ConfigFormat;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The settings of ImagePolicyWebhook and PodNodeSelector, which have no kind and may share a file.
 */
public final class UnversionedSettings {

    static final String IMAGE_POLICY = "imagePolicy";
    static final String NODE_SELECTORS = "podNodeSelectorPluginConfig";

    private UnversionedSettings() {}

    /** The plugins that a file configures if it is given in place of an AdmissionConfiguration. */
    public static List<String> pluginsOf(JsonNode file) {
        boolean unversioned =
                !file.has("plugins") && (file.has(IMAGE_POLICY) || file.has(NODE_SELECTORS));
        return unversioned ? List.of("ImagePolicyWebhook", "PodNodeSelector") : List.of();
    }

    static JsonNode read(byte[] text) {
        ConfigFormat format =
                ConfigFormat.withoutKind(
                        """
                        podNodeSelectorPluginConfig map
                        imagePolicy.kubeConfigFile string
                        imagePolicy.allowTTL integer
                        imagePolicy.denyTTL integer
                        imagePolicy.retryBackoff integer
                        imagePolicy.defaultAllow bool
                        """);
        return text.length == 0 ? Trees.object() : format.read(text);
    }
}
