package io.jarnetes.apiserver.server.registry.apiextensions;

import io.jarnetes.apiserver.json.jsonpath.QuotedText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Where the path of a rule or of a selectable field, such as {@code .a['b']}, leads in a schema.
 *
 * @param shown as errors print it: {@code a.b} for a declared field, {@code a[b]} in a map
 * @param error why it leads nowhere; empty if it is valid
 */
public record FieldPath(String shown, JsonNode schema, String error) {

    private static final Pattern STEP =
            Pattern.compile("\\.([^.\\[\\]]++)|\\['((?:[^'\\\\]++|\\\\[abfnrtv'\\\\])*+)']");

    /**
     * @param brackets whether names in brackets are allowed
     */
    public static FieldPath resolve(String path, JsonNode schema, boolean brackets) {
        FieldPath reached = new FieldPath("", schema, "");
        Matcher step = STEP.matcher(path);
        for (int at = 0; at < path.length() && reached.error.isEmpty(); at = step.end()) {
            if (!brackets && path.charAt(at) == '[') {
                return failed("array notation is not allowed");
            }
            if (!step.region(at, path.length()).lookingAt()) {
                return malformed(path.substring(at));
            }
            String name = step.group(1);
            reached = reached.child(name == null ? unescaped(String.valueOf(step.group(2))) : name);
        }
        return reached;
    }

    private static String unescaped(String quoted) {
        return String.valueOf(QuotedText.of(quoted));
    }

    private FieldPath child(String name) {
        boolean declared = Keywords.has(schema, "properties");
        JsonNode own =
                declared ? schema.path("properties").path(name) : schema.path(Keywords.ADDITIONAL);
        if (own.isMissingNode()) {
            return failed("does not refer to a valid field");
        }
        String step = !declared ? "[" + name + "]" : shown.isEmpty() ? name : "." + name;
        return new FieldPath(shown + step, own, "");
    }

    private static FieldPath malformed(String rest) {
        if (rest.startsWith(".")) {
            return failed(
                    rest.length() == 1
                            ? "unexpected end of JSON path"
                            : "does not refer to a valid field");
        }
        String word = rest.split("[.\\[\\]]", 2)[0];
        return failed("expected [ or . but got: " + (word.isEmpty() ? rest.substring(0, 1) : word));
    }

    private static FieldPath failed(String error) {
        return new FieldPath("", MissingNode.getInstance(), error);
    }
}
