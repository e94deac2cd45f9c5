package io.jarnetes.node;

import io.jarnetes.kubeclient.StoppedException;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.net.server.ResponseWriter;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * One run of a real program in a static Pod. Bytes written to this stream become the container's
 * log.
 */
public final class ContainerRun extends OutputStream {

    /** The log is in memory, so older lines are dropped. */
    private static final int KEPT_CHARACTERS = 1 << 20;

    private static final int LONGEST_LINE_BYTES = 16_384;

    /** Kubernetes' default: one slow answer doesn't make a container unready. */
    private static final int FAILURE_THRESHOLD = 3;

    /** The exit code of a container whose command couldn't be started. */
    public static final int START_ERROR = 128;

    private final Clock clock;
    private final Instant started;
    private final String id = "jarnetes://" + UUID.randomUUID();
    private final ByteArrayOutputStream partialLine = new ByteArrayOutputStream();
    private final Deque<SimulatedLog.Line> lines = new ArrayDeque<>();
    private long dropped;
    private int characters;
    private int failedProbes;
    private volatile boolean ready;
    private volatile boolean crashed;
    private volatile @Nullable ObjectNode end;

    ContainerRun(Clock clock) {
        this.clock = clock;
        this.started = clock.instant();
    }

    @Override
    public synchronized void write(int value) {
        if (value != '\n') {
            partialLine.write(value);
        }
        if (value == '\n' || partialLine.size() == LONGEST_LINE_BYTES) {
            String text = partialLine.toString(StandardCharsets.UTF_8);
            partialLine.reset();
            lines.add(new SimulatedLog.Line(clock.instant(), text));
            for (characters += text.length() + 1; characters > KEPT_CHARACTERS; dropped++) {
                characters -= lines.removeFirst().text().length() + 1;
            }
            notifyAll();
        }
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        for (int i = 0; i < length; i++) {
            write(bytes[offset + i]);
        }
    }

    /** Records the result of a health check. */
    public synchronized void probed(boolean healthy) {
        failedProbes = healthy ? 0 : failedProbes + 1;
        ready = healthy || (ready && failedProbes < FAILURE_THRESHOLD);
    }

    public synchronized boolean passedLastProbe() {
        return ready && failedProbes == 0;
    }

    boolean isReady() {
        return ready && isRunning();
    }

    public boolean isRunning() {
        return end == null;
    }

    /**
     * @param asked whether the program was asked to stop
     */
    public synchronized void exit(int code, boolean asked) {
        if (partialLine.size() > 0) {
            write('\n');
        }
        ObjectNode state = Json.of("exitCode", code, "reason", code == 0 ? "Completed" : "Error");
        if (code == START_ERROR && !lines.isEmpty()) {
            state.put("reason", "StartError").put("message", lines.getLast().text());
        }
        crashed = !asked;
        end =
                state.put("containerID", id)
                        .put("startedAt", KubeObject.time(started))
                        .put("finishedAt", KubeObject.time(clock.instant()));
        notifyAll();
    }

    /** Ends the run with an error that the program couldn't log itself. */
    public void fail(String error) {
        byte[] text = error.getBytes(StandardCharsets.UTF_8);
        write(text, 0, text.length);
        exit(1, false);
    }

    boolean hasCrashed() {
        return !isRunning() && crashed;
    }

    public Instant started() {
        return started;
    }

    String id() {
        return id;
    }

    ObjectNode state() {
        ObjectNode ended = end;
        return ended == null
                ? Json.of("running", Json.of("startedAt", KubeObject.time(started)))
                : Json.of("terminated", ended);
    }

    /**
     * Sends the log. With {@code follow}, it continues until the run ends or the client is gone.
     */
    void send(LogOptions options, ResponseWriter response) {
        response.onClose(this::wake);
        response.start(200, List.of(Map.entry("Content-Type", "text/plain")));
        LogOptions rest = options;
        long sent = 0;
        boolean more;
        do {
            List<SimulatedLog.Line> fresh;
            synchronized (this) {
                fresh = lines.stream().skip(Math.max(0, sent - dropped)).toList();
                sent = dropped + lines.size();
                more = options.follow() && isRunning();
            }
            byte[] text = SimulatedLog.text(fresh, rest);
            response.write(text);
            response.flush();
            rest = rest.after(text.length);
        } while (more && !rest.isExhausted() && awaitMore(sent, response));
        response.end();
    }

    private synchronized void wake() {
        notifyAll();
    }

    private synchronized boolean awaitMore(long sent, ResponseWriter response) {
        try {
            while (sent == dropped + lines.size() && isRunning() && !response.closed()) {
                wait();
            }
            return !response.closed();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoppedException();
        }
    }
}
