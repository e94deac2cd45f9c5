package io.jarnetes.etcd.extras.v2ctl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.net.client.WholeResponse;
import io.jarnetes.text.JsonReader;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.util.Map;
import java.util.stream.Collectors;

/** Calls {@code /v2/keys}. */
record KeysClient(ApiClient api) {

    /**
     * @param query the query of the URL
     * @param form the form to send; empty for none
     */
    Answer send(String method, String key, Map<String, String> query, Map<String, String> form) {
        String path = "/v2/keys" + path(key) + (query.isEmpty() ? "" : "?" + encoded(query));
        return answer(api.send(method, path, "application/x-www-form-urlencoded", encoded(form)));
    }

    private static String path(String key) {
        String absolute = key.startsWith("/") ? key : "/" + key;
        StringBuilder path = new StringBuilder();
        for (String part : absolute.substring(1).split("/", -1)) {
            path.append('/').append(URLEncoder.encode(part, ISO_8859_1).replace("+", "%20"));
        }
        return path.toString();
    }

    private static String encoded(Map<String, String> fields) {
        return fields.entrySet().stream()
                .map(field ->
                        field.getKey() + "=" + URLEncoder.encode(field.getValue(), ISO_8859_1))
                .collect(Collectors.joining("&"));
    }

    private static Answer answer(WholeResponse response) {
        Map<?, ?> fields;
        try {
            fields =
                    JsonReader.read(response.text(ISO_8859_1)) instanceof Map<?, ?> map
                            ? map
                            : Map.of();
        } catch (IllegalArgumentException e) {
            fields = Map.of();
        }
        String header = response.header("X-Etcd-Index");
        String index = header.isEmpty() ? "0" : header;
        if (fields.get("errorCode") instanceof BigDecimal code) {
            throw failed(
                    "%s: %s (%s) [%s]"
                            .formatted(
                                    code,
                                    fields.get("message"),
                                    fields.get("cause"),
                                    fields.get("index")));
        }
        if (!(fields.get("action") instanceof String action)) {
            throw failed(
                    "client: response is invalid json. The endpoint is probably not valid etcd"
                            + " cluster endpoint");
        }
        return new Answer(
                action, Node.of(fields.get("node")), Node.of(fields.get("prevNode")), index);
    }

    private static ExitException failed(String message) {
        return new ExitException(ApiClient.SERVER_ERROR, message);
    }
}
