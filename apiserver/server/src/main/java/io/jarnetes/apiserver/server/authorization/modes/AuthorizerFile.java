package io.jarnetes.apiserver.server.authorization.modes;

import io.jarnetes.apiserver.cel.compile.Checker;
import io.jarnetes.apiserver.formats.errors.Aggregate;
import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.server.config.ConfigFormat;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.kubeconfig.KubeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The authorizers in the order in which they are asked. They have been checked. */
public record AuthorizerFile(List<Entry> authorizers) {

    /** All types, sorted. */
    public static final List<String> TYPES =
            List.of("ABAC", "AlwaysAllow", "AlwaysDeny", "Node", "RBAC", "Webhook");

    private static final Duration MAX_TIMEOUT = Duration.ofSeconds(30);
    private static final ConfigFormat FORMAT =
            new ConfigFormat(
                    "AuthorizationConfiguration",
                    List.of(
                            "apiserver.config.k8s.io/v1",
                            "apiserver.config.k8s.io/v1beta1",
                            "apiserver.config.k8s.io/v1alpha1"),
                    """
                    authorizers[].type string
                    authorizers[].name string
                    authorizers[].webhook.timeout duration
                    authorizers[].webhook.authorizedTTL duration
                    authorizers[].webhook.unauthorizedTTL duration
                    authorizers[].webhook.cacheAuthorizedRequests bool
                    authorizers[].webhook.cacheUnauthorizedRequests bool
                    authorizers[].webhook.subjectAccessReviewVersion string
                    authorizers[].webhook.matchConditionSubjectAccessReviewVersion string
                    authorizers[].webhook.failurePolicy string
                    authorizers[].webhook.connectionInfo.type string
                    authorizers[].webhook.connectionInfo.kubeConfigFile string
                    authorizers[].webhook.matchConditions[].expression string\
                    """);

    /**
     * @param name for logs and reasons
     * @param webhook null for other types
     */
    public record Entry(String type, String name, @Nullable Webhook webhook) {}

    /** Settings with their compiled conditions. */
    public record Webhook(WebhookSettings settings, MatchConditions conditions) {}

    public AuthorizerFile {
        authorizers = List.copyOf(authorizers);
    }

    /** The authorizers of {@code --authorization-mode} and {@code --authorization-webhook-*}. */
    public static AuthorizerFile of(List<String> modes, @Nullable WebhookSettings webhook) {
        Webhook asked =
                webhook == null
                        ? null
                        : new Webhook(
                                webhook, MatchConditions.compile(List.of(), "", new ArrayList<>()));
        List<Entry> entries = new ArrayList<>();
        for (String mode : modes) {
            entries.add(
                    mode.equals("Webhook")
                            ? new Entry(mode, "default", asked)
                            : new Entry(mode, mode.toLowerCase(Locale.ROOT), null));
        }
        return new AuthorizerFile(entries);
    }

    /**
     * Reads {@code --authorization-config}.
     *
     * @throws IllegalArgumentException with all errors, in upstream's words
     */
    public static AuthorizerFile parse(byte[] text) {
        List<JsonNode> items = Trees.items(FORMAT.read(text), "authorizers");
        Checker checker = new Checker();
        List<Entry> entries = new ArrayList<>();
        if (items.isEmpty()) {
            checker.errors.add(
                    FieldError.required(
                            "authorizers", "at least one authorization mode must be defined"));
        }
        for (JsonNode item : items) {
            entries.add(checker.entry(item, "authorizers[" + entries.size() + "]"));
        }
        if (!checker.errors.isEmpty()) {
            throw new IllegalArgumentException(Aggregate.text(checker.errors));
        }
        return new AuthorizerFile(entries);
    }

    /**
     * Checks whether a running server can change to another configuration.
     *
     * @throws IllegalArgumentException if it can't
     */
    public void checkSuccessor(AuthorizerFile next) {
        if (!lastingTypes().equals(next.lastingTypes())) {
            throw new IllegalArgumentException(
                    "only webhooks can be changed while the server is running; the other authorizers must stay "
                            + String.join(", ", lastingTypes()));
        }
        for (Entry each : next.authorizers) {
            if (each.webhook != null) {
                try {
                    KubeConfig.load(Objects.requireNonNull(each.webhook.settings.kubeconfig()))
                            .credentials();
                } catch (IOException e) {
                    throw new IllegalArgumentException(e.getMessage(), e);
                }
            }
        }
    }

    public boolean has(String type) {
        return authorizers.stream().anyMatch(each -> each.type.equals(type));
    }

    /** The configured types except webhooks, sorted. */
    public List<String> lastingTypes() {
        return authorizers.stream()
                .map(Entry::type)
                .filter(type -> !type.equals("Webhook"))
                .sorted()
                .toList();
    }

    private static final class Checker {

        private final List<FieldError> errors = new ArrayList<>();
        private final Set<String> types = new HashSet<>();
        private final Set<String> names = new HashSet<>();

        Entry entry(JsonNode item, String path) {
            String type = Trees.text(item, "type");
            String name = Trees.text(item, "name");
            JsonNode webhook = Trees.find(item, "webhook");
            Entry plain = new Entry(type, name, null);
            if (type.isEmpty()) {
                errors.add(FieldError.required(path + ".type", ""));
                return plain;
            }
            if (!TYPES.contains(type)) {
                errors.add(FieldError.notSupported(path + ".type", type, TYPES));
                return plain;
            }
            if (!types.add(type) && !type.equals("Webhook")) {
                errors.add(FieldError.duplicate(path + ".type", type));
                return plain;
            }
            name(name, path + ".name");
            if (!type.equals("Webhook")) {
                if (webhook != null) {
                    errors.add(
                            FieldError.invalid(
                                    path + ".webhook",
                                    "non-null",
                                    "may only be specified when type=Webhook"));
                }
                return plain;
            }
            if (webhook == null) {
                errors.add(FieldError.required(path + ".webhook", "required when type=Webhook"));
                return plain;
            }
            return new Entry(type, name, webhook(webhook, path));
        }

        private void name(String name, String path) {
            if (name.isEmpty()) {
                errors.add(FieldError.required(path, ""));
                return;
            }
            if (!names.add(name)) {
                errors.add(FieldError.duplicate(path, name));
                return;
            }
            List<String> wrong = NameRule.SUBDOMAIN.validate(name, false);
            if (!wrong.isEmpty()) {
                errors.add(
                        FieldError.invalid(
                                path,
                                name,
                                "authorizer name is invalid: " + String.join(", ", wrong)));
            }
        }

        private Webhook webhook(JsonNode tree, String path) {
            WebhookSettings settings = WebhookSettings.of(tree);
            Duration timeout = settings.timeout();
            if (timeout == null) {
                errors.add(FieldError.required(path + ".timeout", ""));
            } else if (timeout.isNegative() || timeout.compareTo(MAX_TIMEOUT) > 0) {
                errors.add(
                        FieldError.invalid(
                                path + ".timeout",
                                Trees.text(tree, "timeout"),
                                "must be > 0s and <= 30s"));
            }
            positive(settings.authorizedTtl(), tree, "authorizedTTL", path);
            positive(settings.unauthorizedTtl(), tree, "unauthorizedTTL", path);
            oneOf(
                    settings.version(),
                    path + ".subjectAccessReviewVersion",
                    List.of("v1", "v1beta1"));
            String version = settings.conditionVersion();
            String versionPath = path + ".matchConditionSubjectAccessReviewVersion";
            if (!version.isEmpty()) {
                oneOf(version, versionPath, List.of("v1"));
            } else if (!settings.conditions().isEmpty()) {
                errors.add(
                        FieldError.required(
                                versionPath, "required if match conditions are specified"));
            }
            oneOf(settings.failurePolicy(), path + ".failurePolicy", List.of("NoOpinion", "Deny"));
            connection(settings, path + ".connectionInfo.");
            return new Webhook(
                    settings, MatchConditions.compile(settings.conditions(), path, errors));
        }

        private void positive(@Nullable Duration ttl, JsonNode tree, String field, String path) {
            if (ttl != null && ttl.isNegative()) {
                errors.add(
                        FieldError.invalid(
                                path + "." + field, Trees.text(tree, field), "must be > 0s"));
            }
        }

        private void oneOf(String value, String path, List<String> known) {
            if (value.isEmpty()) {
                errors.add(FieldError.required(path, ""));
            } else if (!known.contains(value)) {
                errors.add(FieldError.notSupported(path, value, known));
            }
        }

        private void connection(WebhookSettings settings, String path) {
            Path file = settings.kubeconfig();
            switch (settings.connection()) {
                case "KubeConfigFile" -> {
                    if (file == null) {
                        errors.add(FieldError.required(path + "kubeConfigFile", ""));
                    } else if (!file.isAbsolute()) {
                        file(path, file, "must be an absolute path");
                    } else if (!Files.exists(file)) {
                        file(
                                path,
                                file,
                                "error loading file: stat " + file + ": no such file or directory");
                    } else if (!Files.isRegularFile(file)) {
                        file(path, file, "must be a regular file");
                    }
                }
                case "InClusterConfig" ->
                        errors.add(
                                FieldError.invalid(
                                        path + "type",
                                        "InClusterConfig",
                                        "is not allowed for kube-apiserver: use KubeConfigFile"));
                default ->
                        oneOf(
                                settings.connection(),
                                path + "type",
                                List.of("InClusterConfig", "KubeConfigFile"));
            }
        }

        private void file(String path, Path file, String why) {
            errors.add(FieldError.invalid(path + "kubeConfigFile", file.toString(), why));
        }
    }
}
