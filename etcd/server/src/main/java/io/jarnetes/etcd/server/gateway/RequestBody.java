package io.jarnetes.etcd.server.gateway;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.jarnetes.text.JsonScanner;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Collects a JSON body while it arrives, without keeping more than a valid request can contain.
 *
 * <p>Parsing the kept part gives the same result as parsing the whole: only excessive white space,
 * numbers and unknown fields are shortened, and strings that are too long for any request are cut.
 * The removed length is remembered for the error. A small body is kept unchanged.
 */
public final class RequestBody {
    /**
     * The largest number of JSON characters for one byte of a request: a byte may be written as an
     * escape of six characters, and there are also names and white space.
     */
    private static final int MOST_JSON_PER_BYTE = 9;

    /**
     * How much is kept of text that no request needs. Errors show this text and count its lines.
     */
    private static final int ENOUGH_BYTES = 1 << 16;

    private static final int HEX_DIGITS = 4;

    private final RequestPlace place;
    private final int maxStringChars;
    private final int enough;
    private final long maxBytes;
    private byte[] kept = new byte[256];
    private int size;
    private long length;
    private long cutBytes;
    private long cutBase64;

    private int spaces;
    private int literal;
    private boolean tooDeep;

    // The value of an unknown field: where it begins in the kept text, or -1, and its depth.
    private int unknownFrom = -1;
    private int unknownDepth;
    private boolean dropping;

    // The string that hasn't ended yet.
    private boolean inString;
    private boolean isName;
    private int stringFrom;
    private int stringChars;
    private int maxChars;
    private boolean escaped;
    private boolean hasEscapes;
    private int escapeLeft;
    private boolean shownInvalid;
    private @Nullable FieldDescriptor field;

    /**
     * @param type the type of the method's requests; null if that isn't known
     * @param maxMessageBytes the largest size of a request in protobuf's format
     */
    public RequestBody(@Nullable Descriptor type, int maxMessageBytes) {
        this(type, maxMessageBytes, ENOUGH_BYTES);
    }

    RequestBody(@Nullable Descriptor type, int maxMessageBytes, int enough) {
        this.place = new RequestPlace(type);
        // Base64 has four characters for three bytes. Keep one group more, which is enough to make
        // the string too long.
        this.maxStringChars = maxMessageBytes / 3 * 4 + 4;
        this.maxBytes = (long) maxMessageBytes * MOST_JSON_PER_BYTE;
        this.enough = enough;
    }

    public void add(ByteBuf part) {
        byte[] bytes = new byte[part.readableBytes()];
        part.readBytes(bytes);
        length += bytes.length;
        for (int i = 0; i < bytes.length && size < maxBytes && !tooDeep; i++) {
            if (inString) {
                inString(bytes[i]);
            } else {
                outside(bytes[i]);
            }
        }
    }

    private void outside(byte b) {
        switch (b) {
            case ' ', '\n', '\r', '\t' -> {
                if (spaces < enough) {
                    spaces++;
                    keep(b);
                }
                return;
            }
            case '"' -> beginString();
            case '{', '[' -> open(b);
            case '}', ']' -> {
                endOfUnknown();
                place.close();
            }
            case ',' -> {
                endOfUnknown();
                place.comma();
            }
            case ':' -> {
                keep(b);
                if (place.isUnknown() && unknownFrom < 0) {
                    unknownFrom = size;
                    unknownDepth = place.depth();
                }
                return;
            }
            default -> {
                literal++;
                if (literal <= enough) {
                    keep(b);
                }
                return;
            }
        }
        literal = 0;
        keep(b);
    }

    private void open(byte bracket) {
        if (place.depth() == JsonScanner.MAX_DEPTH) {
            if (dropping) {
                // The dropped value is nested too deeply, which must still be an error. So replace
                // it with just enough brackets.
                dropping = false;
                size = unknownFrom;
                unknownFrom = -1;
                for (int i = unknownDepth; i < JsonScanner.MAX_DEPTH; i++) {
                    keep((byte) '[');
                }
            }
            tooDeep = true;
        } else {
            place.open(bracket == '{');
        }
    }

    private void endOfUnknown() {
        if (unknownFrom >= 0 && place.depth() == unknownDepth) {
            unknownFrom = -1;
            dropping = false;
        }
    }

    private void beginString() {
        inString = true;
        isName = place.expectsName();
        field = place.field();
        stringFrom = size + 1;
        stringChars = 0;
        maxChars = isName || (field != null && !isText(field)) ? enough : maxStringChars;
        hasEscapes = false;
        shownInvalid = false;
    }

    private static boolean isText(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case STRING, BYTE_STRING -> true;
            default -> false;
        };
    }

    private void inString(byte b) {
        if (escapeLeft > 0) {
            // An escape counts as one character, which is kept completely or not at all.
            escapeLeft = escaped && b == 'u' ? HEX_DIGITS : escapeLeft - 1;
            escaped = false;
            if (stringChars <= maxChars) {
                keep(b);
            }
        } else if (b == '"') {
            inString = false;
            if (isName) {
                place.name(hasEscapes ? null : stringSoFar());
            }
            keep(b);
        } else {
            if (b == '\\') {
                escaped = true;
                hasEscapes = true;
                escapeLeft = 1;
            }
            stringChars++;
            if (stringChars <= maxChars) {
                keep(b);
            } else {
                cut(b);
            }
        }
    }

    private String stringSoFar() {
        return dropping
                ? ""
                : new String(kept, stringFrom, size - stringFrom, StandardCharsets.UTF_8);
    }

    /**
     * Counts a character instead of keeping it. Only the first invalid character is kept, so that
     * parsing reports it.
     */
    private void cut(byte b) {
        boolean encoded = field == null || field.getType() == FieldDescriptor.Type.BYTES;
        boolean invalid = (b & 0xff) < ' ' || (field != null && encoded && !isBase64(b));
        if (invalid && !shownInvalid) {
            shownInvalid = true;
            keep(b);
        } else if (isName || dropping || (field != null && !isText(field))) {
            return;
        } else if (!encoded) {
            cutBytes++;
        } else if (b != '=') {
            // Padding doesn't stand for any bytes.
            cutBase64++;
        }
    }

    private static boolean isBase64(byte b) {
        return (b >= 'a' && b <= 'z')
                || (b >= 'A' && b <= 'Z')
                || (b >= '0' && b <= '9')
                || "+/-_=\\".indexOf(b) >= 0;
    }

    private void keep(byte b) {
        if (unknownFrom >= 0 && !dropping && size - unknownFrom > enough) {
            dropping = true;
            size = unknownFrom;
            append((byte) '0');
        }
        if (!dropping) {
            append(b);
        }
    }

    private void append(byte b) {
        if (size == kept.length) {
            kept = Arrays.copyOf(kept, size + size / 2);
        }
        kept[size++] = b;
    }

    long heldBytes() {
        return kept.length;
    }

    byte[] text() {
        return Arrays.copyOf(kept, size);
    }

    /** The number of bytes that were cut from strings, after decoding base64. */
    long cutBytes() {
        return cutBytes + cutBase64 * 3 / 4;
    }

    /**
     * Whether the end of the text was dropped, because it was too long even without long strings.
     */
    boolean isEndless() {
        return size >= maxBytes;
    }

    long length() {
        return length;
    }
}
