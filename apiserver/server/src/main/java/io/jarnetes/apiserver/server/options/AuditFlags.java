package io.jarnetes.apiserver.server.options;

import io.jarnetes.apiserver.server.audit.BufferedSink;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.base.log.RotatedFile;
import java.time.Duration;
import java.util.List;

/** The flags of {@code kube-apiserver} for the audit log and webhook. */
final class AuditFlags {

    private static final int MEGABYTE = 1 << 20;
    private static final List<String> MODES = List.of("batch", "blocking", "blocking-strict");
    private static final String VERSION = "audit.k8s.io/v1";

    private final Flag<String> policy;
    private final Flag<String> path;
    private final Flag<String> format;
    private final Flag<Integer> maxMegabytes;
    private final Flag<Integer> maxBackups;
    private final Flag<Integer> maxDays;
    private final Flag<Boolean> compress;
    private final Flag<String> webhook;
    private final Flag<Duration> backoff;
    private final Delivery toLog;
    private final Delivery toWebhook;

    AuditFlags(Flags flags) {
        policy = flags.string("audit-policy-file", "", "");
        path = flags.string("audit-log-path", "", "");
        format = flags.string("audit-log-format", "json", "");
        maxMegabytes = flags.integer("audit-log-maxsize", 100, "");
        maxBackups = flags.integer("audit-log-maxbackup", 100, "");
        maxDays = flags.integer("audit-log-maxage", 366, "");
        compress = flags.bool("audit-log-compress", false, "");
        webhook = flags.string("audit-webhook-config-file", "", "");
        backoff = flags.duration("audit-webhook-initial-backoff", Duration.ofSeconds(10), "");
        toLog = new Delivery(flags, "log", "blocking", 1, false);
        toWebhook = new Delivery(flags, "webhook", "batch", 400, true);
    }

    /** The flags that the audit log and the webhook have in common. */
    private static final class Delivery {

        private final String name;
        private final Flag<String> mode;
        private final Flag<Integer> bufferSize;
        private final Flag<Integer> maxBatch;
        private final Flag<Duration> maxWait;
        private final Flag<Boolean> throttled;
        private final Flag<Double> batchesPerSecond;
        private final Flag<Integer> burst;
        private final Flag<Boolean> truncated;
        private final Flag<Long> maxEventBytes;
        private final Flag<Long> maxBatchBytes;
        private final Flag<String> version;

        Delivery(Flags flags, String name, String usual, int batch, boolean throttle) {
            this.name = name;
            String start = "audit-" + name + "-";
            mode = flags.string(start + "mode", usual, "");
            bufferSize = flags.integer(start + "batch-buffer-size", 10_000, "");
            maxBatch = flags.integer(start + "batch-max-size", batch, "");
            maxWait =
                    flags.duration(
                            start + "batch-max-wait", Duration.ofSeconds(throttle ? 30 : 0), "");
            throttled = flags.bool(start + "batch-throttle-enable", throttle, "");
            batchesPerSecond = flags.number(start + "batch-throttle-qps", throttle ? 10 : 0, "");
            burst = flags.integer(start + "batch-throttle-burst", throttle ? 15 : 0, "");
            truncated = flags.bool(start + "truncate-enabled", false, "");
            maxEventBytes = flags.longInteger(start + "truncate-max-event-size", 102_400, "");
            maxBatchBytes =
                    flags.longInteger(start + "truncate-max-batch-size", 10L * MEGABYTE, "");
            version = flags.string(start + "version", VERSION, "");
        }

        void check(List<String> errors) {
            if (!MODES.contains(mode.get())) {
                errors.add(
                        "invalid audit "
                                + name
                                + " mode "
                                + mode.get()
                                + ", allowed modes are \""
                                + String.join(",", MODES)
                                + "\"");
            } else if (mode.get().equals("batch")) {
                checkBatch(errors);
            }
            if (truncated.get()) {
                checkTruncation(errors);
            }
            if (!version.get().equals(VERSION)) {
                errors.add("invalid group version, allowed versions are [\"" + VERSION + "\"]");
            }
        }

        private void checkBatch(List<String> errors) {
            String start = "invalid audit batch " + name + " ";
            String end = ", must be a positive number";
            if (bufferSize.get() <= 0) {
                errors.add(start + "buffer size " + bufferSize.get() + end);
            } else if (maxBatch.get() <= 0) {
                errors.add(start + "max batch size " + maxBatch.get() + end);
            } else if (throttled.get() && batchesPerSecond.get() <= 0) {
                errors.add(start + "throttle QPS " + batchesPerSecond.get().intValue() + end);
            } else if (throttled.get() && burst.get() <= 0) {
                errors.add(start + "throttle burst " + burst.get() + end);
            }
        }

        private void checkTruncation(List<String> errors) {
            String start = "invalid audit truncate " + name + " ";
            if (maxEventBytes.get() <= 0) {
                errors.add(
                        start
                                + "max event size "
                                + maxEventBytes.get()
                                + ", must be a positive number");
            } else if (maxBatchBytes.get() < maxEventBytes.get()) {
                errors.add(
                        start
                                + "max batch size "
                                + maxBatchBytes.get()
                                + ", must be greater than max event size ("
                                + maxEventBytes.get()
                                + ")");
            }
        }

        ApiServerConfig.AuditDelivery config() {
            return new ApiServerConfig.AuditDelivery(
                    mode.get(),
                    new BufferedSink.Settings(
                            bufferSize.get(),
                            maxBatch.get(),
                            maxWait.get(),
                            throttled.get() ? batchesPerSecond.get() : 0,
                            burst.get()),
                    truncated.get(),
                    maxEventBytes.get(),
                    maxBatchBytes.get());
        }
    }

    void check(List<String> errors) {
        if (!webhook.get().isEmpty()) {
            toWebhook.check(errors);
        }
        if (path.get().isEmpty()) {
            return;
        }
        toLog.check(errors);
        if (!List.of("legacy", "json").contains(format.get())) {
            errors.add(
                    "invalid audit log format "
                            + format.get()
                            + ", allowed formats are \"legacy,json\"");
        }
        for (Flag<Integer> flag : List.of(maxDays, maxBackups, maxMegabytes)) {
            if (flag.get() < 0) {
                errors.add("--" + flag.name() + " " + flag.get() + " can't be a negative number");
            }
        }
    }

    ApiServerConfig.Audit config() {
        return new ApiServerConfig.Audit(
                Flag.path(policy),
                path.get(),
                format.get().equals("legacy"),
                new RotatedFile.Limits(
                        (long) maxMegabytes.get() * MEGABYTE,
                        maxBackups.get(),
                        Duration.ofDays(maxDays.get()),
                        compress.get()),
                toLog.config(),
                Flag.path(webhook),
                backoff.get(),
                toWebhook.config());
    }
}
