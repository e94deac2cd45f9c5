package io.jarnetes.scheduler;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.scheduler.plugins.DefaultPlugins;
import io.jarnetes.text.GoDuration;
import io.jarnetes.text.GoQuote;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Validates a KubeSchedulerConfiguration, and reports all mistakes together. */
final class ConfigValidation {

    /** Plugins for volume limits of clouds, which upstream has removed. */
    private static final Set<String> REMOVED =
            Set.of("AzureDiskLimits", "CinderLimits", "EBSLimits", "GCEPDLimits");

    private final List<String> errors = new ArrayList<>();

    private ConfigValidation() {}

    static void check(JsonNode tree) throws IOException {
        ConfigValidation validation = new ConfigValidation();
        validation.all(tree);
        List<String> errors = validation.errors;
        if (!errors.isEmpty()) {
            throw new IOException(
                    errors.size() == 1 ? errors.getFirst() : "[" + String.join(", ", errors) + "]");
        }
    }

    private void all(JsonNode tree) {
        long burst = number(tree.path("clientConnection"), "burst", 0);
        if (burst < 0) {
            invalid("clientConnection.burst", burst, "must be non-negative");
        }
        leaderElection(tree.path("leaderElection"));
        long parallelism = number(tree, "parallelism", 16);
        if (parallelism <= 0) {
            invalid("parallelism", parallelism, "should be an integer value greater than zero");
        }
        profiles(tree.path("profiles"));
        if (!tree.path("extenders").isEmpty()) {
            errors.add("extenders are not supported yet");
        }
        percentage("percentageOfNodesToScore", tree);
        long first = number(tree, "podInitialBackoffSeconds", 1);
        long last = number(tree, "podMaxBackoffSeconds", 10);
        if (first <= 0) {
            invalid("podInitialBackoffSeconds", first, "must be greater than 0");
        }
        if (last < first) {
            invalid(
                    "podMaxBackoffSeconds",
                    last,
                    "must be greater than or equal to PodInitialBackoffSeconds");
        }
    }

    private void invalid(String field, Object value, String why) {
        errors.add(field + ": Invalid value: " + value + ": " + why);
    }

    private static long number(JsonNode tree, String field, long otherwise) {
        JsonNode value = tree.path(field);
        return value.isNumber() ? value.asLong() : otherwise;
    }

    private void leaderElection(JsonNode tree) {
        JsonNode on = tree.path("leaderElect");
        if (on.isBoolean() && !on.asBoolean()) {
            return;
        }
        Duration lease = duration(tree, "leaseDuration", 15);
        Duration renew = duration(tree, "renewDeadline", 10);
        Duration retry = duration(tree, "retryPeriod", 2);
        positive("leaseDuration", lease);
        positive("renewDeadline", renew);
        positive("retryPeriod", retry);
        if (lease.compareTo(renew) <= 0) {
            // Upstream's message shows the value of renewDeadline here.
            invalid(
                    "leaderElection.leaseDuration",
                    GoQuote.of(GoDuration.format(renew)),
                    "must be greater than `RenewDeadline`");
        }
        String lock = Trees.scalar(tree, "resourceLock");
        if (!lock.isEmpty() && !lock.equals("leases")) {
            invalid(
                    "leaderElection.resourceLock",
                    GoQuote.of(lock),
                    "resourceLock value must be \"leases\"");
        }
    }

    /** The duration in a field; upstream's default if it is zero or missing. */
    private static Duration duration(JsonNode tree, String field, int seconds) {
        String text = Trees.scalar(tree, field);
        Duration given = text.isEmpty() ? Duration.ZERO : GoDuration.parse(text);
        return given.isZero() ? Duration.ofSeconds(seconds) : given;
    }

    private void positive(String field, Duration value) {
        if (value.isNegative()) {
            invalid(
                    "leaderElection." + field,
                    GoQuote.of(GoDuration.format(value)),
                    "must be greater than zero");
        }
    }

    private void profiles(JsonNode profiles) {
        Set<String> names = new HashSet<>();
        for (int i = 0; i < profiles.size(); i++) {
            JsonNode profile = profiles.path(i);
            String path = "profiles[" + i + "]";
            String name = Trees.scalar(profile, "schedulerName");
            // A single profile may leave out its name, which then has the default.
            if (name.isEmpty() && (profiles.size() > 1 || profile.has("schedulerName"))) {
                errors.add(path + ".schedulerName: Required value");
            }
            percentage(path + ".percentageOfNodesToScore", profile);
            plugins(path, profile);
            errors.addAll(
                    new PluginSelection(profile.path("plugins"))
                            .errors(name.isEmpty() ? DefaultPlugins.SCHEDULER_NAME : name));
            arguments(path, profile.path("pluginConfig"));
            if (!names.add(name)) {
                errors.add(path + ".schedulerName: Duplicate value: {}");
            }
        }
    }

    private void percentage(String field, JsonNode tree) {
        long value = number(tree, "percentageOfNodesToScore", 0);
        if (value < 0 || value > 100) {
            invalid(field, value, "not in valid range [0-100]");
        }
    }

    private void plugins(String path, JsonNode profile) {
        for (var point : profile.path("plugins").properties()) {
            JsonNode enabled = point.getValue().path("enabled");
            for (int i = 0; i < enabled.size(); i++) {
                String name = Trees.scalar(enabled.path(i), "name");
                if (REMOVED.contains(name)) {
                    invalid(
                            "%s.plugins.%s.enabled[%d]".formatted(path, point.getKey(), i),
                            GoQuote.of(name),
                            "was invalid in version \"v1\" (KubeSchedulerConfiguration is version"
                                    + " \"kubescheduler.config.k8s.io/v1\")");
                } else if (!PluginSelection.KNOWN.contains(name)) {
                    errors.add(
                            "%s.plugins.%s: %s does not exist"
                                    .formatted(path, point.getKey(), GoQuote.of(name)));
                }
            }
        }
    }

    private void arguments(String path, JsonNode configs) {
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < configs.size(); i++) {
            String name = Trees.scalar(configs.path(i), "name");
            String where = "%s.pluginConfig[%d]".formatted(path, i);
            if (!seen.add(name)) {
                errors.add("%s: Duplicate value: \"%s\"".formatted(where, name));
            }
            JsonNode args = configs.path(i).path("args");
            oneOf(
                    where + ".args.scoringStrategy.type",
                    Trees.scalar(args, "scoringStrategy", "type"),
                    "LeastAllocated",
                    "MostAllocated",
                    "RequestedToCapacityRatio");
            oneOf(
                    where + ".args.defaultingType",
                    Trees.scalar(args, "defaultingType"),
                    "System",
                    "List");
            if (!args.path("defaultConstraints").isEmpty()
                    && !Trees.scalar(args, "defaultingType").equals("List")) {
                invalid(
                        where + ".args.defaultingType",
                        "\"System\"",
                        "when .defaultConstraints are not empty");
            }
            if (name.equals("VolumeBinding")) {
                shape(where + ".args.shape", args.path("shape"));
            }
            if (name.equals("InterPodAffinity")) {
                upTo(100, where + ".args", args, "hardPodAffinityWeight");
            }
        }
    }

    private void shape(String path, JsonNode points) {
        for (int i = 1; i < points.size(); i++) {
            long utilization = number(points.path(i), "utilization", 0);
            if (utilization <= number(points.path(i - 1), "utilization", 0)) {
                invalid(
                        path + "[" + i + "].utilization",
                        utilization,
                        "values must be sorted in increasing order");
                break;
            }
        }
        for (int i = 0; i < points.size(); i++) {
            upTo(100, path + "[" + i + "]", points.path(i), "utilization");
            upTo(10, path + "[" + i + "]", points.path(i), "score");
        }
    }

    private void upTo(int most, String path, JsonNode tree, String field) {
        long value = number(tree, field, 0);
        if (value < 0 || value > most) {
            invalid(path + "." + field, value, "not in valid range [0, " + most + "]");
        }
    }

    private void oneOf(String field, String value, String... known) {
        if (!value.isEmpty() && !List.of(known).contains(value)) {
            errors.add(
                    "%s: Unsupported value: %s: supported values: \"%s\""
                            .formatted(field, GoQuote.of(value), String.join("\", \"", known)));
        }
    }
}
