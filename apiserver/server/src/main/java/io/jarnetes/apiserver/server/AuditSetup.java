package io.jarnetes.apiserver.server;

import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.schema.defaults.Defaulting;
import io.jarnetes.apiserver.server.audit.AuditMetrics;
import io.jarnetes.apiserver.server.audit.AuditPolicy;
import io.jarnetes.apiserver.server.audit.AuditPolicyFile;
import io.jarnetes.apiserver.server.audit.AuditSink;
import io.jarnetes.apiserver.server.audit.BufferedSink;
import io.jarnetes.apiserver.server.audit.LogSink;
import io.jarnetes.apiserver.server.audit.TruncatingSink;
import io.jarnetes.apiserver.server.audit.WebhookSink;
import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.apiserver.server.http.Auditor;
import io.jarnetes.apiserver.server.options.ApiServerConfig;
import io.jarnetes.apiserver.server.webhook.KubeconfigServer;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.log.RotatedFile;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.kubemodel.JsonText;
import io.jarnetes.net.kubeconfig.KubeConfig;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The recorder of requests, where the configuration wants one. */
final class AuditSetup {

    private static final Duration WEBHOOK_TIMEOUT = Duration.ofSeconds(30);

    private final ApiServerConfig.Audit config;
    private final Bodies bodies;
    private final Clock clock;
    private final Metrics all;
    private final AuditMetrics metrics;
    private final Log log;

    @Inject
    AuditSetup(
            ApiServerConfig config,
            ResourceTable table,
            TreeCodec codec,
            Defaulting defaults,
            Metrics metrics,
            Clock clock,
            Log log) {
        this.config = config.audit();
        this.bodies = new Bodies(table, codec, defaults);
        this.clock = clock;
        this.all = metrics;
        this.metrics = new AuditMetrics(metrics, log);
        this.log = log;
    }

    /**
     * Null where nothing is to be recorded; upstream says so in its log, too.
     *
     * @throws IOException when a file can't be read or written
     */
    @Nullable Auditor open() throws IOException {
        Path policyFile = config.policy();
        if (policyFile == null) {
            idle(config.log().isEmpty(), "log", log);
            idle(config.webhook() == null, "webhook", log);
            return null;
        }
        AuditPolicy policy = AuditPolicyFile.read(policyFile, log);
        List<AuditSink> sinks = new ArrayList<>();
        if (!config.log().isEmpty()) {
            sinks.add(
                    delivered(config.toLog(), new LogSink(file(), config.legacy(), metrics, log)));
        }
        Path webhook = config.webhook();
        if (webhook != null) {
            KubeconfigServer server =
                    new KubeconfigServer(
                            KubeConfig.load(webhook, log),
                            WEBHOOK_TIMEOUT,
                            config.webhookBackoff(),
                            all);
            sinks.add(delivered(config.toWebhook(), new WebhookSink(server, metrics)));
        }
        if (sinks.isEmpty()) {
            return null;
        }
        return new Auditor(policy, AuditSink.all(sinks), bodies, metrics, clock);
    }

    private static void idle(boolean absent, String backend, Log log) {
        if (!absent) {
            log.info(
                    "No audit policy file provided, no events will be recorded for "
                            + backend
                            + " backend");
        }
    }

    private OutputStream file() throws IOException {
        if (!config.log().equals("-")) {
            return new RotatedFile(Path.of(config.log()), config.limits(), Clock.systemUTC());
        }
        return new PrintStream(System.out, true, StandardCharsets.UTF_8) {
            @Override
            public void close() {
                // The standard output belongs to the whole process.
            }
        };
    }

    private AuditSink delivered(ApiServerConfig.AuditDelivery delivery, AuditSink target) {
        AuditSink sink =
                switch (delivery.mode()) {
                    case "batch" -> new BufferedSink(target, delivery.batches(), metrics, log);
                    case "blocking" -> AuditSink.forgiving(target);
                    default -> target;
                };
        return delivery.truncated()
                ? new TruncatingSink(
                        sink, delivery.maxEventBytes(), delivery.maxBatchBytes(), metrics)
                : sink;
    }

    private record Bodies(ResourceTable table, TreeCodec codec, Defaulting defaults)
            implements Auditor.Bodies {
        @Override
        public @Nullable JsonNode request(Attributes asked, String contentType, byte[] body) {
            MediaType type = MediaType.of(contentType).orElse(MediaType.JSON);
            try {
                if (asked.verb().equals("patch")) {
                    // A patch is recorded as it came.
                    return contentType.contains("yaml")
                            ? codec.decode(body, MediaType.YAML, kind(asked)).object()
                            : JsonText.read(body);
                }
                GroupVersionKind kind =
                        asked.verb().startsWith("delete")
                                ? new GroupVersionKind("", "v1", "DeleteOptions")
                                : kind(asked);
                ObjectNode object = codec.decode(body, type, kind).object();
                defaults.apply(object);
                return codec.canonical(object);
            } catch (DecodeException | JacksonException e) {
                // The body is invalid, and the client's response says why.
                return null;
            }
        }

        private GroupVersionKind kind(Attributes asked) {
            return table.find(
                            new GroupVersion(asked.apiGroup(), asked.apiVersion()),
                            asked.resource())
                    .map(ResourceDefinition::gvk)
                    .orElse(new GroupVersionKind(asked.apiGroup(), asked.apiVersion(), ""));
        }

        @Override
        public @Nullable JsonNode response(String contentType, byte[] body) {
            if (body.length == 0) {
                return null;
            }
            try {
                MediaType type = MediaType.of(contentType).orElse(MediaType.JSON);
                return codec.decode(body, type, new GroupVersionKind("", "v1", "")).object();
            } catch (DecodeException e) {
                return null;
            }
        }
    }
}
