package io.jarnetes.apiserver.server.http;

import io.jarnetes.apiserver.formats.errors.ApiStatus;
import io.jarnetes.apiserver.server.audit.AuditPolicy.Level;
import io.jarnetes.apiserver.server.audit.AuditPolicy.Verdict;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.kubemodel.Trees;
import io.netty.handler.codec.http.HttpHeaders;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The events of one request, {@code Event} of {@code audit.k8s.io/v1} in upstream's order. */
final class AuditTrail {

    private static final int MAX_AGENT = 1024;

    /**
     * Prefix of annotations with parts of objects, which may not be recorded at levels below
     * Request.
     */
    private static final String PATCHES = "patch.webhook.admission.k8s.io/";

    private static final Set<String> DELETING = Set.of("delete", "deletecollection");
    private static final DateTimeFormatter MICROS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    private final Auditor auditor;
    private final ServerExchange exchange;
    private final Attributes asked;
    private final @Nullable UserInfo user;
    private final Verdict verdict;
    private final Instant received;
    private final ObjectNode annotations = Trees.object();
    private @Nullable JsonNode body;
    private @Nullable UserInfo impersonated;
    private String constraint = "";

    AuditTrail(
            Auditor auditor,
            ServerExchange exchange,
            Attributes asked,
            @Nullable UserInfo user,
            Verdict verdict) {
        this.auditor = auditor;
        this.exchange = exchange;
        this.asked = asked;
        this.user = user;
        this.verdict = verdict;
        this.received = auditor.clock().instant();
        if (verdict.level() == Level.REQUEST_RESPONSE || DELETING.contains(asked.verb())) {
            exchange.keepBody();
        }
    }

    /** Takes the request's body, which is read only if the request is authorized. */
    void body(byte[] bytes) {
        if (bytes.length > 0 && asked.resourceRequest()) {
            String type = exchange.headers().get("Content-Type", "application/json");
            body = auditor.bodies().request(asked, type, bytes);
        }
    }

    /**
     * @param verb that allowed the impersonation; empty for the legacy mode
     */
    void impersonates(UserInfo other, String verb) {
        impersonated = other;
        constraint = verb;
    }

    void decided(boolean allowed, String reason) {
        annotations
                .put("authorization.k8s.io/decision", allowed ? "allow" : "forbid")
                .put("authorization.k8s.io/reason", reason);
    }

    /** Adds an annotation from admission. The first value of a key stays. */
    void annotate(String key, String value) {
        boolean whole = !key.startsWith(PATCHES) || verdict.level().compareTo(Level.REQUEST) >= 0;
        synchronized (annotations) {
            if (whole && !annotations.has(key)) {
                annotations.put(key, value);
            }
        }
    }

    /** False if the request must not go on, because its event can't be recorded. */
    boolean received() {
        boolean kept = write("RequestReceived", null, false);
        if (!kept) {
            auditor.metrics().rejected();
        }
        return kept;
    }

    /** Records that the response to a long-running request has begun. */
    void started() {
        write("ResponseStarted", status(), false);
    }

    void refused(ApiStatus status) {
        write("ResponseStarted", withoutKind(status.toTree()), false);
    }

    void complete() {
        write("ResponseComplete", status(), true);
    }

    void panicked() {
        ObjectNode status = Trees.object();
        status.putObject("metadata");
        status.put("status", "Failure")
                .put("message", "APIServer panic'd: see the log")
                .put("reason", "InternalError")
                .put("code", 500);
        write("Panic", status, false);
    }

    private ObjectNode status() {
        ApiStatus refusal = exchange.refusal();
        if (refusal != null) {
            return withoutKind(refusal.toTree());
        }
        ObjectNode status = Trees.object();
        JsonNode answer = DELETING.contains(asked.verb()) ? response() : null;
        if (answer instanceof ObjectNode tree && Trees.text(tree, "kind").equals("Status")) {
            status = withoutKind(tree.deepCopy());
        } else {
            status.putObject("metadata");
        }
        return status.put("code", exchange.status());
    }

    private static ObjectNode withoutKind(ObjectNode status) {
        status.remove("kind");
        status.remove("apiVersion");
        return status;
    }

    private @Nullable JsonNode response() {
        return auditor.bodies().response(exchange.contentType(), exchange.keptBody());
    }

    private boolean write(String stage, @Nullable ObjectNode status, boolean last) {
        if (verdict.omitStages().contains(stage)) {
            return true;
        }
        HttpHeaders headers = exchange.headers();
        ObjectNode event =
                Trees.object()
                        .put("kind", "Event")
                        .put("apiVersion", "audit.k8s.io/v1")
                        .put("level", verdict.level().word())
                        .put("auditID", exchange.auditId())
                        .put("stage", stage)
                        .put("requestURI", exchange.uri())
                        .put("verb", asked.verb());
        event.set("user", user == null ? Trees.object() : user.toTree());
        if (impersonated != null) {
            event.set("impersonatedUser", impersonated.toTree());
            if (!constraint.isEmpty()) {
                event.putObject("authenticationMetadata")
                        .put("impersonationConstraint", constraint);
            }
        }
        ClientAddresses.of(exchange).forEach(event.putArray("sourceIPs")::add);
        Trees.putUnlessEmpty(event, "userAgent", agent(headers.get("User-Agent", "")));
        if (asked.resourceRequest()) {
            event.set("objectRef", reference(stage.equals("RequestReceived") ? null : body));
        }
        if (status != null) {
            event.set("responseStatus", status);
            objects(event, last);
        }
        event.put("requestReceivedTimestamp", MICROS.format(received));
        event.put("stageTimestamp", MICROS.format(auditor.clock().instant()));
        if (!annotations.isEmpty()) {
            // Copied, because the event may be written after further annotations are added.
            event.set("annotations", annotations.deepCopy());
        }
        return auditor.write(event);
    }

    private void objects(ObjectNode event, boolean last) {
        if (body != null && verdict.level().compareTo(Level.REQUEST) >= 0) {
            event.set("requestObject", shown(body));
        }
        boolean whole = last && !exchange.longRunning();
        if (whole && verdict.level() == Level.REQUEST_RESPONSE) {
            JsonNode answer = response();
            if (answer != null) {
                event.set("responseObject", shown(answer));
            }
        }
    }

    private JsonNode shown(JsonNode object) {
        if (!verdict.omitManagedFields()) {
            return object;
        }
        JsonNode copy = object.deepCopy();
        if (copy.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove("managedFields");
        }
        for (JsonNode item : copy.path("items")) {
            if (item.path("metadata") instanceof ObjectNode metadata) {
                metadata.remove("managedFields");
            }
        }
        return copy;
    }

    /** The object that the request is about. Its body has what the path lacks. */
    private ObjectNode reference(@Nullable JsonNode object) {
        JsonNode metadata = object == null ? Trees.object() : object.path("metadata");
        ObjectNode reference = Trees.object();
        Trees.putUnlessEmpty(reference, "resource", asked.resource());
        Trees.putUnlessEmpty(
                reference,
                "namespace",
                first(asked.namespace(), Trees.text(metadata, "namespace")));
        Trees.putUnlessEmpty(reference, "name", first(asked.name(), Trees.text(metadata, "name")));
        Trees.putUnlessEmpty(reference, "uid", Trees.text(metadata, "uid"));
        Trees.putUnlessEmpty(reference, "apiGroup", asked.apiGroup());
        Trees.putUnlessEmpty(reference, "apiVersion", asked.apiVersion());
        Trees.putUnlessEmpty(reference, "resourceVersion", Trees.text(metadata, "resourceVersion"));
        Trees.putUnlessEmpty(reference, "subresource", asked.subresource());
        return reference;
    }

    private static String first(String one, String other) {
        return one.isEmpty() ? other : one;
    }

    private static String agent(String agent) {
        return agent.length() <= MAX_AGENT ? agent : agent.substring(0, MAX_AGENT) + "...TRUNCATED";
    }
}
