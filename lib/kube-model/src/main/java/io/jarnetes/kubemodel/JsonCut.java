package io.jarnetes.kubemodel;

import io.jarnetes.text.BadJsonException;
import io.jarnetes.text.JsonScanner;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Cuts a value out of JSON text before it is parsed. Managed fields are half of a Pod's tree, and
 * most readers have no use for them.
 */
public final class JsonCut {
    private static final byte[] NULL = {'n', 'u', 'l', 'l'};

    private final byte[][] names;

    /**
     * @param path the fields that lead to the value; their names must need no escapes
     */
    public JsonCut(String... path) {
        names =
                Arrays.stream(path)
                        .map(name -> ('"' + name + "\":").getBytes(StandardCharsets.UTF_8))
                        .toArray(byte[][]::new);
    }

    /**
     * A copy with null in place of the value. Text that lacks the value, or isn't compact JSON up
     * to there, is returned as it is.
     */
    public byte[] apply(byte[] json) {
        try {
            int from = 0;
            for (byte[] name : names) {
                from = valueOf(name, json, from);
                if (from < 0) {
                    return json;
                }
            }
            return withNull(json, from, JsonScanner.end(json, from));
        } catch (BadJsonException e) {
            // The parser will report it.
            return json;
        }
    }

    /** Where a field's value begins in the object at {@code object}; -1 if it isn't found. */
    private static int valueOf(byte[] name, byte[] json, int object) throws BadJsonException {
        int at = object;
        while (at + name.length < json.length && json[at] == (at == object ? '{' : ',')) {
            at++;
            if (Arrays.equals(json, at, at + name.length, name, 0, name.length)) {
                return at + name.length;
            }
            int colon = JsonScanner.end(json, at);
            at = JsonScanner.end(json, colon + 1);
        }
        return -1;
    }

    private static byte[] withNull(byte[] json, int from, int end) {
        byte[] rest = Arrays.copyOf(json, from + NULL.length + json.length - end);
        System.arraycopy(NULL, 0, rest, from, NULL.length);
        System.arraycopy(json, end, rest, from + NULL.length, json.length - end);
        return rest;
    }
}
