package io.jarnetes.apiserver.server.options;

import io.jarnetes.apiserver.server.authorization.modes.AuthorizerFile;
import io.jarnetes.apiserver.server.authorization.modes.WebhookSettings;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.text.GoQuote;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;

/** The flags of {@code kube-apiserver} for authorization; errors are upstream's. */
final class AuthorizationFlags {

    private final Flag<List<String>> mode;
    private final Flag<String> policyFile;
    private final Flag<String> config;
    private final Flag<String> webhook;
    private final Flag<String> webhookVersion;
    private final Flag<Duration> authorizedTtl;
    private final Flag<Duration> unauthorizedTtl;

    AuthorizationFlags(Flags flags) {
        mode = flags.strings("authorization-mode", List.of(), "");
        policyFile = flags.string("authorization-policy-file", "", "");
        config = flags.string("authorization-config", "", "");
        webhook = flags.string("authorization-webhook-config-file", "", "");
        webhookVersion = flags.string("authorization-webhook-version", "v1beta1", "");
        authorizedTtl =
                flags.duration(
                        "authorization-webhook-cache-authorized-ttl", Duration.ofMinutes(5), "");
        unauthorizedTtl =
                flags.duration(
                        "authorization-webhook-cache-unauthorized-ttl", Duration.ofSeconds(30), "");
    }

    /** The modes in order; empty if a file has them. */
    List<String> modes() {
        if (!config.get().isEmpty()) {
            return List.of();
        }
        return mode.get().isEmpty() ? List.of("AlwaysAllow") : mode.get();
    }

    void check(List<String> errors) {
        boolean given =
                List.of(mode, webhook, webhookVersion, authorizedTtl, unauthorizedTtl).stream()
                        .anyMatch(Flag::changed);
        if (!config.get().isEmpty()) {
            if (given) {
                errors.add(
                        "--authorization-config can not be specified when --authorization-mode or"
                                + " --authorization-webhook-* flags are defined");
            }
            return;
        }
        for (String each : modes()) {
            if (!AuthorizerFile.TYPES.contains(each)) {
                errors.add("authorization-mode " + GoQuote.of(each) + " is not a valid mode");
            }
        }
        if (new HashSet<>(modes()).size() < modes().size()) {
            errors.add(
                    "authorization-mode ["
                            + String.join(" ", modes().stream().map(GoQuote::of).toList())
                            + "] has mode specified more than once");
        }
        file(errors, policyFile, "ABAC", "policy");
        file(errors, webhook, "Webhook", "config");
        if (!List.of("v1", "v1beta1").contains(webhookVersion.get())) {
            errors.add(
                    "unsupported webhook authorizer version "
                            + GoQuote.of(webhookVersion.get())
                            + ", supported versions are \"v1\", \"v1beta1\"");
        }
    }

    private void file(List<String> errors, Flag<String> file, String type, String what) {
        boolean used = modes().contains(type);
        if (used && file.get().isEmpty()) {
            errors.add(
                    "authorization-mode " + type + "'s authorization " + what + " file not passed");
        } else if (!used && !file.get().isEmpty()) {
            errors.add("cannot specify --" + file.name() + " without mode " + type);
        }
    }

    ApiServerConfig.Authorization config() {
        return new ApiServerConfig.Authorization(
                Flag.path(config),
                AuthorizerFile.of(
                        modes(),
                        webhook.get().isEmpty()
                                ? null
                                : WebhookSettings.of(
                                        Path.of(webhook.get()),
                                        webhookVersion.get(),
                                        authorizedTtl.get(),
                                        unauthorizedTtl.get())),
                Flag.path(policyFile));
    }
}
