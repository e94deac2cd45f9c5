package io.jarnetes.apiserver.server.audit;

import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.metrics.Metrics.Counter;
import io.jarnetes.base.metrics.Metrics.Family;

/** Counts audit events, and reports those that are lost. */
public final class AuditMetrics {

    private final Counter events;
    private final Counter rejected;
    private final Family<Counter> levels;
    private final Family<Counter> errors;
    private final Log log;

    public AuditMetrics(Metrics metrics, Log log) {
        this.log = log;
        events =
                metrics.counter(
                        "apiserver_audit_event_total",
                        "[ALPHA] Audit events given to the backends.");
        rejected =
                metrics.counter(
                        "apiserver_audit_requests_rejected_total",
                        "[ALPHA] Requests that were refused because they couldn't be audited.");
        levels =
                metrics.counters(
                        "apiserver_audit_level_total",
                        "[ALPHA] Requests, by the level that the audit policy gave them.",
                        "level");
        errors =
                metrics.counters(
                        "apiserver_audit_error_total",
                        "[ALPHA] Audit events that were lost, by the plugin that lost them.",
                        "plugin");
    }

    public void judged(AuditPolicy.Level level) {
        levels.with(level.word()).inc();
    }

    public void generated() {
        events.inc();
    }

    public void rejected() {
        rejected.inc();
    }

    /** Counts and logs events that a backend has lost. */
    void lost(String plugin, int count, Object why) {
        errors.with(plugin).add(count);
        log.error(
                "Error in audit plugin '" + plugin + "' affecting " + count + " audit events",
                "err",
                why);
    }
}
