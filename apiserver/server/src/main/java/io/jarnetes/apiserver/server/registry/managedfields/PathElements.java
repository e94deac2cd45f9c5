package io.jarnetes.apiserver.server.registry.managedfields;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.kubemodel.JsonText;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.JsonScanner;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The names of list items in FieldsV1, such as {@code v:…} and {@code k:…}. */
final class PathElements {

    private static final Pattern INDEX = Pattern.compile("i:[-+]?[0-9]{1,18}");

    private PathElements() {}

    /** {@code v:VALUE} in a set, {@code k:{KEYS}} in an associative list. */
    static String of(Shape list, JsonNode item) {
        boolean set = list.keys().isEmpty();
        JsonNode identity = GoJson.sorted(set ? item : keys(list, item));
        return (set ? "v:" : "k:") + new String(GoJson.compact(identity), UTF_8);
    }

    private static ObjectNode keys(Shape list, JsonNode item) {
        ObjectNode keys = Trees.object();
        for (String key : list.keys()) {
            JsonNode value = item.has(key) ? item.get(key) : list.item().child(key).defaultValue();
            if (value != null) {
                keys.set(key, value);
            }
        }
        return keys;
    }

    /** The items by their names, in order. Stored lists may have several with one name. */
    static Map<String, List<JsonNode>> index(Shape shape, @Nullable JsonNode list) {
        Map<String, List<JsonNode>> index = new LinkedHashMap<>();
        if (list != null && list.isArray()) {
            for (JsonNode item : list) {
                index.computeIfAbsent(of(shape, item), _ -> new ArrayList<>()).add(item);
            }
        }
        return index;
    }

    /** Why an item can't have a name; empty if it can. */
    static String refusal(Shape list, JsonNode item) {
        if (list.keys().isEmpty()) {
            return switch (item.getNodeType()) {
                case OBJECT -> "associative list without keys has an element that's a map type";
                case NULL -> "associative list without keys has an element that's an explicit null";
                case ARRAY -> "not supported: associative list with lists as elements";
                default -> "";
            };
        }
        if (!item.isObject()) {
            return "associative list with keys may not have "
                    + (item.isNull() ? "a null element" : "non-map elements");
        }
        return keys(list, item).isEmpty()
                ? "associative list with keys has an element that omits all key fields "
                        + GoQuote.list(list.keys())
                        + " (and doesn't have default values for any key fields)"
                : "";
    }

    /** Whether a name that a client sent has a letter, a colon, and what that letter stands for. */
    static boolean isWellFormed(String element) {
        if (!element.startsWith(":", 1)) {
            return false;
        }
        return switch (element.charAt(0)) {
            case 'k' -> element.substring(2).stripLeading().startsWith("{") && isJson(element);
            case 'v' -> isJson(element);
            case 'i' -> INDEX.matcher(element).matches();
            default -> true;
        };
    }

    private static boolean isJson(String element) {
        return JsonScanner.complaint(element.substring(2).getBytes(UTF_8)).isEmpty();
    }

    /** A stored or sent name with the escapes that {@link #of} writes. */
    static String escaped(String element) {
        return element.startsWith("f:")
                ? element
                : element.replace("&", "\\u0026").replace("<", "\\u003c").replace(">", "\\u003e");
    }

    /** {@code .name}, {@code [key="value"]}, {@code [="value"]}. */
    static String text(String element) {
        String rest = element.substring(2);
        if (element.startsWith("f:")) {
            return "." + rest;
        }
        JsonNode identity = JsonText.read(rest.getBytes(UTF_8));
        if (element.startsWith("v:")) {
            return "[=" + GoValues.plain(identity) + "]";
        }
        return identity.propertyStream()
                .map(each -> each.getKey() + "=" + GoValues.plain(each.getValue()))
                .collect(Collectors.joining(",", "[", "]"));
    }
}
