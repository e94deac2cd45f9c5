package io.jarnetes.cluster.network;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.kubemodel.JsonText;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.ObjectNode;

/**
 * A component's HTTP response.
 *
 * @param code the HTTP status, with 200 for every success; 0 if no answer came
 * @param text the body, or the message of an error
 * @param json the body; empty unless it is a JSON object
 */
public record Answer(int code, String text, ObjectNode json) {

    public static Answer none(String why) {
        return new Answer(0, why, Trees.object());
    }

    static Answer success(String body) {
        try {
            // Unlike Json, this needs no mapper, whose set-up would be a tenth of `status`.
            return new Answer(
                    200,
                    body,
                    body.startsWith("{")
                            ? (ObjectNode) JsonText.read(body.getBytes(UTF_8))
                            : Trees.object());
        } catch (JacksonException e) {
            return new Answer(200, body, Trees.object());
        }
    }

    public boolean ok() {
        return code == 200;
    }

    /** The objects of a list; empty after an error. */
    public List<ObjectNode> items() {
        return Trees.objects(json, "items");
    }
}
