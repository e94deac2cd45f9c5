package io.jarnetes.kubeclient.informers;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.JsonCut;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Reads the events of a watch: one JSON object on each line. Other lines are skipped. */
final class WatchLines implements AutoCloseable {

    private static final int BUFFER_BYTES = 16 * 1024;

    /** Far more than the largest object that etcd takes, with every byte escaped. */
    static final int MAX_LINE_BYTES = 32 << 20;

    /** Informers don't keep these. */
    private static final JsonCut MANAGED_FIELDS =
            new JsonCut("object", "metadata", "managedFields");

    private final InputStream in;
    private final Consumer<String> onUnreadable;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private int at;
    private int end;

    /**
     * @param onUnreadable receives the reason for each line that is skipped
     */
    WatchLines(InputStream in, Consumer<String> onUnreadable) {
        this.onUnreadable = onUnreadable;
        this.in = in;
    }

    /**
     * Waits for the next event.
     *
     * @return null when the stream has ended
     */
    @Nullable ObjectNode next() throws IOException {
        line.reset();
        while (true) {
            if (at == end) {
                at = 0;
                end = in.read(buffer);
                if (end < 0) {
                    end = 0;
                    return null;
                }
            }
            int start = at;
            while (at < end && buffer[at] != '\n') {
                at++;
            }
            line.write(buffer, start, Math.min(at - start, MAX_LINE_BYTES - line.size()));
            if (at < end) {
                at++;
                ObjectNode event = line.size() == 0 ? null : parse();
                if (event != null) {
                    return event;
                }
                line.reset();
            }
        }
    }

    private @Nullable ObjectNode parse() {
        if (line.size() == MAX_LINE_BYTES) {
            onUnreadable.accept("it is longer than " + MAX_LINE_BYTES + " bytes");
            return null;
        }
        try {
            return Json.parse(MANAGED_FIELDS.apply(line.toByteArray()));
        } catch (IllegalArgumentException e) {
            // The parser's message may quote a part of a Secret.
            onUnreadable.accept("it is not a JSON object, or is nested too deeply");
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
