package io.jarnetes.cluster.components;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Passes a program's output on to its log, and remembers its last error, to show it to the user.
 * That line can't be read from the log later, because the disk may be full.
 */
final class LastErrorStream extends OutputStream {

    private static final int LONGEST_LINE_BYTES = 16_384;

    /** klog's header: level, date, time, process, place. */
    private static final Pattern KLOG = Pattern.compile("[IWEF]\\d{4} \\S+ +\\d+ \\S+] (.*)");

    /** Begins an error in the format of klog or zap. */
    private static final Pattern ERROR =
            Pattern.compile("[EF]\\d{4} |\\{\"level\":\"(error|fatal|panic)\"");

    private final OutputStream log;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private String last = "";
    private String error = "";

    LastErrorStream(OutputStream log) {
        this.log = log;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        remember(bytes, offset, offset + length);
        log.write(bytes, offset, length);
    }

    private synchronized void remember(byte[] bytes, int start, int end) {
        int from = start;
        for (int i = start; i < end; i++) {
            if (bytes[i] == '\n') {
                append(bytes, from, i);
                endLine();
                from = i + 1;
            }
        }
        append(bytes, from, end);
    }

    private void append(byte[] bytes, int from, int to) {
        line.write(bytes, from, Math.min(to - from, LONGEST_LINE_BYTES - line.size()));
    }

    private void endLine() {
        String text = line.toString(StandardCharsets.UTF_8);
        line.reset();
        if (text.isBlank()) {
            return;
        }
        last = text;
        if (ERROR.matcher(text).lookingAt()) {
            error = text;
        }
    }

    /** The message of the last error, or else of the last line; empty if there was no output. */
    synchronized String text() {
        endLine();
        return message(error.isEmpty() ? last : error);
    }

    synchronized String lastError() {
        return message(error);
    }

    /** Strips the log's own format from a line, for a message to a person. */
    static String message(String line) {
        if (line.startsWith("{")) {
            return zap(line);
        }
        Matcher klog = KLOG.matcher(line.strip());
        return klog.matches() ? klog.group(1) : line.strip();
    }

    private static String zap(String line) {
        try {
            JsonNode entry = new JsonMapper().readTree(line);
            String message = entry.path("msg").asString("");
            String error = entry.path("error").asString("");
            return error.isEmpty() ? message : message + ": " + error;
        } catch (JacksonException e) {
            return line.strip();
        }
    }

    @Override
    public void flush() throws IOException {
        log.flush();
    }

    @Override
    public void close() throws IOException {
        log.close();
    }
}
