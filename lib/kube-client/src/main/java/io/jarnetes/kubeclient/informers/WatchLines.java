package io.jarnetes.kubeclient.informers;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.JsonCut;
import io.jarnetes.kubemodel.Trees;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.node.ObjectNode;

/** Reads the events of a watch: one JSON object on each line. Other lines are skipped. */
final class WatchLines implements AutoCloseable {

    private static final int MAX_BUFFER_BYTES = 16 * 1024;
    private static final byte[] EMPTY = {};

    /** Far more than the largest object that etcd takes, with every byte escaped. */
    static final int MAX_LINE_BYTES = 32 << 20;

    /** The API server passes on whatever an aggregated API sends. */
    private static final long MAX_TREE_BYTES = Runtime.getRuntime().maxMemory() / 4;

    /**
     * No informer reads managedFields. Their names are new in each Pod, so even skipping them would
     * make Jackson copy its table of names for each event.
     */
    private static final JsonCut MANAGED_FIELDS =
            new JsonCut("object", "metadata", "managedFields");

    private final InputStream in;
    private final Consumer<String> onUnreadable;
    private final PartTable parts;
    private byte[] buffer = EMPTY;
    private int at;

    /**
     * @param onUnreadable receives the reason for each line that is skipped
     */
    WatchLines(InputStream in, PartTable parts, Consumer<String> onUnreadable) {
        this.parts = parts;
        this.onUnreadable = onUnreadable;
        this.in = in;
    }

    /**
     * Waits for the next event. Its object comes from {@link CompactTrees#readApiObject}.
     *
     * @return null when the stream has ended
     */
    @Nullable ObjectNode next() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream(0);
        while (at < buffer.length || fill()) {
            int start = at;
            while (at < buffer.length && buffer[at] != '\n') {
                at++;
            }
            line.write(buffer, start, Math.min(at - start, MAX_LINE_BYTES - line.size()));
            if (at < buffer.length) {
                at++;
                ObjectNode event = line.size() == 0 ? null : parse(line);
                if (event != null) {
                    return event;
                }
                line = new ByteArrayOutputStream(0);
            }
        }
        return null;
    }

    /** Waits without a buffer, because a program may have a thousand idle watches. */
    private boolean fill() throws IOException {
        buffer = EMPTY;
        at = 0;
        int first = in.read();
        if (first < 0) {
            return false;
        }
        int more = Math.min(in.available(), MAX_BUFFER_BYTES);
        buffer = new byte[1 + more];
        buffer[0] = (byte) first;
        return in.readNBytes(buffer, 1, more) == more;
    }

    private @Nullable ObjectNode parse(ByteArrayOutputStream line) {
        if (line.size() == MAX_LINE_BYTES) {
            onUnreadable.accept("it is longer than " + MAX_LINE_BYTES + " bytes");
            return null;
        }
        ObjectNode event = event(MANAGED_FIELDS.apply(line.toByteArray()));
        if (event == null) {
            onUnreadable.accept("it is not a JSON object, or is too large or nested too deeply");
        }
        return event;
    }

    private @Nullable ObjectNode event(byte[] json) {
        try (JsonParser parser = Json.parser(json)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return null;
            }
            CompactTrees trees = new CompactTrees(parts, MAX_TREE_BYTES);
            ObjectNode event = Trees.object();
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                boolean object = parser.nextToken() == JsonToken.START_OBJECT;
                event.set(name, object ? trees.readApiObject(parser) : trees.read(parser));
            }
            return parser.nextToken() == null ? event : null;
        } catch (JacksonException e) {
            // The parser's message may quote a part of a Secret.
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
