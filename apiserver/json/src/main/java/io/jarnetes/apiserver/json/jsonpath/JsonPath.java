package io.jarnetes.apiserver.json.jsonpath;

import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * A path such as {@code .spec.ports[-1:].name}, {@code ..image} or {@code
 * .status.conditions[?(@.type=="Ready")].status}. Missing fields are no error.
 */
public final class JsonPath {

    private final List<Step> steps;

    private JsonPath(List<Step> steps) {
        this.steps = steps;
    }

    /**
     * @param text what stands between the braces in a template of kubectl
     */
    public static JsonPath parse(String text) throws JsonPathException {
        return new JsonPath(PathParser.parse(text));
    }

    /**
     * All values that the path leads to.
     *
     * @throws JsonPathException for a place outside its list, a step that doesn't fit its value, or
     *     too much work
     */
    public List<JsonNode> find(JsonNode root) throws JsonPathException {
        return new Search().follow(steps, List.of(root));
    }
}
