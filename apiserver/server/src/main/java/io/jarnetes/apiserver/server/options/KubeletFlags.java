package io.jarnetes.apiserver.server.options;

import io.jarnetes.apiserver.server.nodes.KubeletConfig;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.kubemodel.simulated.WebhookSkip;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The flags for calls to kubelets. */
final class KubeletFlags {

    private final Flag<String> certificate;
    private final Flag<String> key;
    private final Flag<String> authority;
    private final Flag<List<String>> addressTypes;
    private final Flag<Integer> port;
    private final Flag<Duration> timeout;
    private final Flag<List<String>> simulatedNodes;
    private final Flag<Boolean> skipSimulatedWebhooks;
    private final Flag<List<String>> missingAddons;

    KubeletFlags(Flags flags) {
        certificate = flags.string("kubelet-client-certificate", "", "");
        key = flags.string("kubelet-client-key", "", "");
        authority = flags.string("kubelet-certificate-authority", "", "");
        addressTypes =
                flags.strings("kubelet-preferred-address-types", KubeletConfig.ADDRESS_TYPES, "");
        port = flags.integer("kubelet-port", 10250, "");
        // Upstream's help says 5 s, but it doesn't use the flag, and dials for 30 s.
        timeout = flags.duration("kubelet-timeout", Duration.ofSeconds(30), "");
        simulatedNodes = flags.strings("simulated-nodes", List.of(), "");
        skipSimulatedWebhooks = flags.bool(WebhookSkip.FLAG, false, "");
        missingAddons = flags.strings("missing-addons", List.of(), "");
    }

    void check(List<String> errors) {
        if (certificate.get().isEmpty() != key.get().isEmpty()) {
            errors.add(
                    "--kubelet-client-certificate and --kubelet-client-key must be given together");
        }
        if (port.get() < 1 || port.get() > ApiServerFlags.LAST_PORT) {
            errors.add("--kubelet-port " + port.get() + " must be between 1 and 65535, inclusive");
        }
        if (timeout.get().isNegative()) {
            errors.add("--kubelet-timeout can not be negative value");
        }
        for (String addon : missingAddons.get()) {
            if (!AddonNames.ALL.contains(addon)
                    && !addon.equals(AddonNames.SECOND_SCHEDULER)
                    && !addon.equals(AddonNames.NONE)) {
                errors.add("--missing-addons " + addon + " must be one of " + AddonNames.ALL);
            }
        }
    }

    KubeletConfig config() {
        return new KubeletConfig(
                Flag.path(certificate),
                Flag.path(key),
                Flag.path(authority),
                addressTypes.get(),
                port.get(),
                timeout.get(),
                Set.copyOf(simulatedNodes.get()),
                skipSimulatedWebhooks.get(),
                Set.copyOf(missingAddons.get()));
    }
}
