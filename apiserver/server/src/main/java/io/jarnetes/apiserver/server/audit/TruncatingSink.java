package io.jarnetes.apiserver.server.audit;

import java.util.ArrayList;
import java.util.List;

/**
 * {@code --audit-*-truncate-*}: events that are too large lose the bodies of request and response,
 * and lists that are too large are sent in parts.
 */
public final class TruncatingSink implements AuditSink {

    private final AuditSink sink;
    private final long maxEventBytes;
    private final long maxBatchBytes;
    private final AuditMetrics metrics;

    public TruncatingSink(
            AuditSink sink, long maxEventBytes, long maxBatchBytes, AuditMetrics metrics) {
        this.sink = sink;
        this.maxEventBytes = maxEventBytes;
        this.maxBatchBytes = maxBatchBytes;
        this.metrics = metrics;
    }

    @Override
    public boolean write(List<AuditEvent> events) {
        boolean kept = true;
        List<AuditEvent> batch = new ArrayList<>();
        long bytes = 0;
        int lost = 0;
        for (AuditEvent each : events) {
            AuditEvent event = each;
            if (event.line().length > maxEventBytes && event.hasObjects()) {
                event = event.withoutObjects();
            }
            int size = event.line().length;
            if (size > maxEventBytes) {
                lost++;
                continue;
            }
            if (!batch.isEmpty() && bytes + size > maxBatchBytes) {
                kept &= sink.write(batch);
                batch = new ArrayList<>();
                bytes = 0;
            }
            batch.add(event);
            bytes += size;
        }
        if (!batch.isEmpty()) {
            kept &= sink.write(batch);
        }
        if (lost > 0) {
            metrics.lost("truncate", lost, "event is too large even after truncating");
        }
        return kept;
    }

    @Override
    public void close() {
        sink.close();
    }
}
