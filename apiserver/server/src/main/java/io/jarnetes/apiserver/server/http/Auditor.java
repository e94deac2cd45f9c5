package io.jarnetes.apiserver.server.http;

import io.jarnetes.apiserver.formats.errors.ApiStatus;
import io.jarnetes.apiserver.server.audit.AuditEvent;
import io.jarnetes.apiserver.server.audit.AuditMetrics;
import io.jarnetes.apiserver.server.audit.AuditPolicy;
import io.jarnetes.apiserver.server.audit.AuditSink;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.kubemodel.GoJson;
import java.time.Clock;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Records requests as {@code --audit-policy-file} says. */
public final class Auditor implements AutoCloseable {

    private final AuditPolicy policy;
    private final AuditSink out;
    private final Bodies bodies;
    private final AuditMetrics metrics;
    private final Clock clock;

    /** Decodes the bodies of requests and responses. */
    public interface Bodies {

        /** The object of a body as upstream records it, defaults included; null for none. */
        @Nullable JsonNode request(Attributes asked, String contentType, byte[] body);

        /** The object in a response; null for none. */
        @Nullable JsonNode response(String contentType, byte[] body);
    }

    public Auditor(
            AuditPolicy policy, AuditSink out, Bodies bodies, AuditMetrics metrics, Clock clock) {
        this.policy = policy;
        this.out = out;
        this.bodies = bodies;
        this.metrics = metrics;
        this.clock = clock;
    }

    /**
     * Begins to record a request, unless the policy leaves it out.
     *
     * @param user the real user; null if authentication failed
     */
    @Nullable AuditTrail begin(ServerExchange exchange, Attributes asked, @Nullable UserInfo user) {
        AuditPolicy.Verdict verdict = policy.judge(user, asked);
        metrics.judged(verdict.level());
        return verdict.level() == AuditPolicy.Level.NONE
                ? null
                : new AuditTrail(this, exchange, asked, user, verdict);
    }

    /** Records a request that was refused before its user was known. */
    void refused(ServerExchange exchange, Attributes asked, ApiStatus status) {
        AuditTrail trail = begin(exchange, asked, null);
        if (trail != null) {
            trail.refused(status);
        }
    }

    AuditMetrics metrics() {
        return metrics;
    }

    Bodies bodies() {
        return bodies;
    }

    Clock clock() {
        return clock;
    }

    /** False if the event is lost and the request must not go on without it. */
    boolean write(ObjectNode event) {
        metrics.generated();
        return out.write(List.of(new AuditEvent(event, GoJson::line)));
    }

    /** Writes the events that are still waiting. */
    @Override
    public void close() {
        out.close();
    }
}
