package io.jarnetes.apiserver.server.admission.optional;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.admission.plugins.Refusals;
import io.jarnetes.apiserver.server.webhook.KubeconfigServer;
import io.jarnetes.base.FieldTypes;
import io.jarnetes.base.TimedCache;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.text.Digests;
import io.jarnetes.text.GoDuration;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Asks a server whether a pod may use its images, and remembers the answer for a while. */
final class ImagePolicyWebhook implements AdmissionPlugin {

    private static final String AUDIT = "imagepolicywebhook.image-policy.k8s.io";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration LONGEST_TTL = Duration.ofMinutes(30);
    private static final Duration LONGEST_BACKOFF = Duration.ofMinutes(5);
    private static final FieldTypes ANSWER =
            new FieldTypes(
                    "status.allowed bool\nstatus.reason string\nstatus.auditAnnotations map");

    private final KubeconfigServer server;
    private final TimedCache<String, JsonNode> answers;
    private final boolean failsOpen;

    ImagePolicyWebhook(byte[] settings, LongSupplier nanos, Metrics metrics, Log log)
            throws IOException {
        JsonNode tree = UnversionedSettings.read(settings).path(UnversionedSettings.IMAGE_POLICY);
        String kubeconfig = Trees.text(tree, "kubeConfigFile");
        if (kubeconfig.isEmpty()) {
            throw new IllegalArgumentException(
                    settings.length == 0
                            ? "no config specified"
                            : "imagePolicy.kubeConfigFile: Required value");
        }
        Duration backoff =
                duration(tree.path("retryBackoff"), 500, Duration.ofMillis(1), LONGEST_BACKOFF);
        Duration allowed = duration(tree.path("allowTTL"), 300, Duration.ofSeconds(1), LONGEST_TTL);
        Duration denied = duration(tree.path("denyTTL"), 30, Duration.ofSeconds(1), LONGEST_TTL);
        answers =
                new TimedCache<>(status -> Trees.flag(status, "allowed") ? allowed : denied, nanos);
        failsOpen = Trees.flag(tree, "defaultAllow");
        server =
                new KubeconfigServer(
                        KubeConfig.load(Path.of(kubeconfig), log), TIMEOUT, backoff, metrics);
    }

    /** A number of units, where 0 stands for the usual number and -1 for none. */
    private static Duration duration(JsonNode given, long usual, Duration unit, Duration most) {
        long count = Trees.number(given, 0);
        if (count == -1) {
            return Duration.ZERO;
        }
        Duration value = unit.multipliedBy(count == 0 ? usual : count);
        if (value.isNegative() || value.compareTo(most) > 0) {
            throw new IllegalArgumentException(
                    "valid value is between %s and %s, got %s"
                            .formatted(
                                    GoDuration.format(unit),
                                    GoDuration.format(most),
                                    GoDuration.format(value)));
        }
        return value;
    }

    @Override
    public String name() {
        return "ImagePolicyWebhook";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation == Operation.CREATE || operation == Operation.UPDATE;
    }

    @Override
    public void validate(AdmissionAttributes attributes) {
        if (!attributes.isResource("", "pods")
                && !attributes.isResource("", "pods", "ephemeralcontainers")) {
            return;
        }
        ObjectNode spec = question(attributes);
        JsonNode status;
        try {
            status =
                    answers.get(
                            Digests.sha256Hex(spec.toString()), IOException.class, () -> ask(spec));
        } catch (IOException e) {
            if (!failsOpen) {
                throw Refusals.forbidden(attributes, String.valueOf(e.getMessage()));
            }
            attributes.annotate(AUDIT, "failed-open", "true");
            return;
        }
        Trees.map(status, "auditAnnotations")
                .forEach((key, value) -> attributes.annotate(AUDIT, key, value));
        if (!Trees.flag(status, "allowed")) {
            String reason = Trees.text(status, "reason");
            throw Refusals.forbidden(
                    attributes,
                    reason.isEmpty()
                            ? "one or more images rejected by webhook backend"
                            : "image policy webhook backend denied one or more images: " + reason);
        }
    }

    private static ObjectNode question(AdmissionAttributes attributes) {
        ObjectNode spec = Trees.object();
        List<String> lists =
                attributes.subresource().isEmpty()
                        ? List.of("containers", "initContainers")
                        : List.of("ephemeralContainers");
        for (String list : lists) {
            for (JsonNode container : Trees.items(attributes.object(), "spec", list)) {
                Trees.children(spec, "containers")
                        .addObject()
                        .put("image", Trees.text(container, "image"));
            }
        }
        Trees.map(attributes.object(), "metadata", "annotations")
                .forEach((key, value) -> {
                    if (key.contains(".image-policy.k8s.io/")) {
                        Trees.child(spec, "annotations").put(key, value);
                    }
                });
        return spec.put("namespace", attributes.namespace());
    }

    private JsonNode ask(ObjectNode spec) throws IOException {
        ObjectNode review =
                Json.of("kind", "ImageReview", "apiVersion", "imagepolicy.k8s.io/v1alpha1");
        review.putObject("metadata");
        review.set("spec", spec);
        review.putObject("status").put("allowed", false);
        return server.review(review, ANSWER);
    }

    @Override
    public void close() {
        server.close();
    }
}
