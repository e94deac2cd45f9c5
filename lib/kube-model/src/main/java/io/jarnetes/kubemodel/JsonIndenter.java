package io.jarnetes.kubemodel;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * {@link GoJson#indent} for JSON that comes in parts. The result is passed on in parts too, because
 * it grows with the square of the depth.
 */
public final class JsonIndenter {

    private final byte[] step;
    private final Consumer<byte[]> out;
    private final byte[] part = new byte[16 * 1024];
    private int size;
    private int depth;
    private boolean inText;
    private boolean escaped;
    private boolean opened;

    public JsonIndenter(String step, Consumer<byte[]> out) {
        this.step = step.getBytes(StandardCharsets.UTF_8);
        this.out = out;
    }

    public void write(byte[] json) {
        for (byte b : json) {
            if (inText) {
                put(b);
                inText = escaped || b != '"';
                escaped = !escaped && b == '\\';
            } else if (b != ' ' && b != '\n' && b != '\t' && b != '\r') {
                writeOutsideText(b);
            }
        }
    }

    private void writeOutsideText(byte b) {
        boolean closes = b == '}' || b == ']';
        if (closes) {
            depth--;
        }
        if (opened != closes) {
            // Breaks the line after an opening bracket that has contents, and before its closing
            // one.
            newLine();
        }
        opened = b == '{' || b == '[';
        if (opened) {
            depth++;
        }
        put(b);
        switch (b) {
            case '"' -> inText = true;
            case ',' -> newLine();
            case ':' -> put(' ');
            default -> {}
        }
    }

    private void newLine() {
        put('\n');
        for (int i = 0; i < depth; i++) {
            for (byte b : step) {
                put(b);
            }
        }
    }

    private void put(int b) {
        if (size == part.length) {
            flush();
        }
        part[size++] = (byte) b;
    }

    /** Passes on the rest; must be called at the end. */
    public void flush() {
        out.accept(Arrays.copyOf(part, size));
        size = 0;
    }
}
