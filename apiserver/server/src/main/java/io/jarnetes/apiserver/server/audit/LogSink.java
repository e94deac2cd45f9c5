package io.jarnetes.apiserver.server.audit;

import io.jarnetes.base.log.Log;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Writes events to a file, one on each line. */
public final class LogSink implements AuditSink {

    private final OutputStream out;
    private final boolean legacy;
    private final AuditMetrics metrics;
    private final Log log;

    /**
     * @param out not buffered, and safe for several threads; every line is one write
     * @param legacy whether lines are {@code --audit-log-format=legacy} instead of JSON
     */
    public LogSink(OutputStream out, boolean legacy, AuditMetrics metrics, Log log) {
        this.out = out;
        this.legacy = legacy;
        this.metrics = metrics;
        this.log = log;
    }

    @Override
    public boolean write(List<AuditEvent> events) {
        int written = 0;
        try {
            for (AuditEvent event : events) {
                out.write(
                        legacy
                                ? LegacyLine.of(event.tree()).getBytes(StandardCharsets.UTF_8)
                                : event.line());
                written++;
            }
            return true;
        } catch (IOException e) {
            metrics.lost("log", events.size() - written, e);
            return false;
        }
    }

    @Override
    public void close() {
        try {
            out.close();
        } catch (IOException e) {
            log.error("the audit log can't be closed", "err", e);
        }
    }
}
