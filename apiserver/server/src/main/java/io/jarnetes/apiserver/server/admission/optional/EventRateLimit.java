package io.jarnetes.apiserver.server.admission.optional;

import io.jarnetes.apiserver.formats.errors.Aggregate;
import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.ApiStatus;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.config.ConfigFormat;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Limits how fast Events are written: in all, and by namespace, user or subject.
 *
 * @param nanos the clock
 */
record EventRateLimit(List<Limit> limits, LongSupplier nanos) implements AdmissionPlugin {

    private static final List<String> TYPES =
            List.of("Server", "Namespace", "User", "SourceAndObject");
    private static final long USUAL_KEYS = 4096;

    record Limit(String type, TokenBuckets buckets) {}

    static EventRateLimit read(byte[] settings, LongSupplier nanos) {
        ConfigFormat format =
                new ConfigFormat(
                        "Configuration",
                        List.of("eventratelimit.admission.k8s.io/v1alpha1"),
                        """
                        limits[].type string
                        limits[].qps integer
                        limits[].burst integer
                        limits[].cacheSize integer
                        """);
        JsonNode tree = settings.length == 0 ? Trees.object() : format.read(settings);
        FieldErrors errors = new FieldErrors();
        List<Limit> limits = new ArrayList<>();
        for (JsonNode each : tree.path("limits")) {
            limits.add(limit(each, "limits[" + limits.size() + "].", errors));
        }
        if (limits.isEmpty()) {
            errors.invalid("limits", tree.get("limits"), "must not be empty");
        }
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(Aggregate.text(errors.all()));
        }
        return new EventRateLimit(List.copyOf(limits), nanos);
    }

    private static Limit limit(JsonNode limit, String path, FieldErrors errors) {
        String type = Trees.text(limit, "type");
        if (!TYPES.contains(type)) {
            errors.notSupported(path + "type", type, TYPES);
        }
        for (String field : List.of("burst", "qps")) {
            if (Trees.number(limit, 0, field) <= 0) {
                errors.invalid(path + field, Trees.number(limit, 0, field), "must be positive");
            }
        }
        long keys = type.equals("Server") ? 1 : Trees.number(limit, 0, "cacheSize");
        if (keys < 0) {
            errors.invalid(path + "cacheSize", keys, "must not be negative");
        }
        return new Limit(
                type,
                new TokenBuckets(
                        Trees.number(limit, 0, "qps"),
                        Trees.number(limit, 0, "burst"),
                        keys == 0 ? USUAL_KEYS : keys));
    }

    @Override
    public String name() {
        return "EventRateLimit";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation == Operation.CREATE || operation == Operation.UPDATE;
    }

    @Override
    public void validate(AdmissionAttributes attributes) {
        if (!attributes.isResource("", "events") || attributes.dryRun()) {
            return;
        }
        List<String> reached = new ArrayList<>();
        for (Limit limit : limits) {
            String key = key(limit.type, attributes);
            if (!limit.buckets.take(key, nanos.getAsLong())) {
                reached.add("limit reached on type " + limit.type + " for key " + key);
            }
        }
        if (!reached.isEmpty()) {
            throw new ApiException(
                    new ApiStatus(
                            429,
                            "TooManyRequests",
                            "Too many requests: " + Aggregate.text(reached),
                            null));
        }
    }

    private static String key(String type, AdmissionAttributes attributes) {
        ObjectNode event = attributes.object();
        return switch (type) {
            case "Namespace" -> attributes.namespace();
            case "User" -> attributes.user().name();
            case "SourceAndObject" ->
                    Trees.text(event, "source", "component")
                            + Trees.text(event, "source", "host")
                            + Stream.of("kind", "namespace", "name", "uid", "apiVersion")
                                    .map(field -> Trees.text(event, "involvedObject", field))
                                    .collect(Collectors.joining());
            default -> "";
        };
    }
}
