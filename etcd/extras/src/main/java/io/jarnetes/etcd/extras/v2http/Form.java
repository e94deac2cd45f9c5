package io.jarnetes.etcd.extras.v2http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.storage.v2store.V2Error;
import io.jarnetes.text.GoQuery;
import io.jarnetes.text.GoStrconv;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Fields of a request, read like Go's net/http does: fields in the body take precedence over those
 * in the query.
 */
final class Form {

    private final Map<String, String> fields = new HashMap<>();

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
                throw V2Error.INVALID_FORM.because("http: POST too large");
            }
            form.add(GoQuery.parse(body.text(), UTF_8));
        }
        form.add(GoQuery.parse(request.rawQuery(), ISO_8859_1));
        return form;
    }

    private void add(GoQuery query) {
        String error = query.error();
        if (error != null) {
            throw V2Error.INVALID_FORM.because(error);
        }
        query.values().forEach((name, values) -> fields.putIfAbsent(name, values.getFirst()));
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
