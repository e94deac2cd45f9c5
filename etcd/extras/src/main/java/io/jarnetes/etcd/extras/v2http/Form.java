package io.jarnetes.etcd.extras.v2http;

import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.storage.v2store.V2Error;
import io.jarnetes.text.GoStrconv;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Fields of a request, read like Go's net/http does: fields in the body take precedence over those
 * in the query.
 */
final class Form {
    /** Go's limit. */
    private static final int MAX_FIELDS = 10_000;

    private final Map<String, String> fields = new HashMap<>();
    private @Nullable String failure;

    private Form() {}

    /**
     * @throws io.jarnetes.etcd.storage.v2store.V2Exception if it can't be read
     */
    static Form of(HttpRequestHead request, Body body) {
        Form form = new Form();
        String type =
                request.header("content-type").split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
        boolean sends = Set.of("POST", "PUT", "PATCH").contains(request.method());
        if (sends && type.equals("application/x-www-form-urlencoded")) {
            if (body.isTooLong()) {
                form.fail("http: POST too large");
            } else {
                form.parse(body.text());
            }
        }
        form.parse(request.rawQuery());
        if (form.failure != null) {
            throw V2Error.INVALID_FORM.because(form.failure);
        }
        return form;
    }

    private void fail(String why) {
        failure = failure == null ? why : failure;
    }

    private void parse(String text) {
        String[] pairs = text.split("&", MAX_FIELDS + 1);
        if (pairs.length > MAX_FIELDS) {
            fail("number of URL query parameters exceeded limit");
            return;
        }
        for (String pair : pairs) {
            if (pair.contains(";")) {
                fail("invalid semicolon separator in query");
                continue;
            }
            int equals = pair.indexOf('=');
            String name = decoded(equals < 0 ? pair : pair.substring(0, equals));
            String value = decoded(equals < 0 ? "" : pair.substring(equals + 1));
            if (!pair.isEmpty() && name != null && value != null) {
                fields.putIfAbsent(name, value);
            }
        }
    }

    private @Nullable String decoded(String text) {
        if (text.indexOf('%') < 0) {
            return text.replace('+', ' ');
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream(text.length());
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] != '%') {
                out.write(bytes[i] == '+' ? ' ' : bytes[i]);
                continue;
            }
            int high = i + 1 < bytes.length ? Character.digit(bytes[i + 1], 16) : -1;
            int low = i + 2 < bytes.length ? Character.digit(bytes[i + 2], 16) : -1;
            if (high < 0 || low < 0) {
                int end = Math.min(bytes.length, i + 3);
                fail(
                        "invalid URL escape \""
                                + new String(bytes, i, end - i, StandardCharsets.UTF_8)
                                + "\"");
                return null;
            }
            out.write(high << 4 | low);
            i += 2;
        }
        return out.toString(StandardCharsets.UTF_8);
    }

    boolean has(String name) {
        return fields.containsKey(name);
    }

    /** The first value; empty if there is none. */
    String text(String name) {
        return fields.getOrDefault(name, "");
    }

    /**
     * An unsigned number; 0 if there is none.
     *
     * @throws io.jarnetes.etcd.storage.v2store.V2Exception of that kind if it isn't a number
     */
    long number(String name, V2Error kind) {
        String text = has(name) ? text(name) : "0";
        try {
            if (text.matches("[0-9]+")) {
                return Long.parseUnsignedLong(text);
            }
        } catch (NumberFormatException e) {
            // A number that is too large is also invalid.
        }
        throw kind.because("invalid value for \"" + name + "\"");
    }

    /**
     * Whether a field is true; false if there is none.
     *
     * @throws io.jarnetes.etcd.storage.v2store.V2Exception if it is something else
     */
    boolean flag(String name) {
        return flag(name, "\"" + name + "\"");
    }

    /**
     * @param shown the field's name in the error
     */
    boolean flag(String name, String shown) {
        String text = has(name) ? text(name) : "false";
        if (!GoStrconv.isBool(text)) {
            throw V2Error.INVALID_FIELD.because("invalid value for " + shown);
        }
        return GoStrconv.isTrue(text);
    }
}
