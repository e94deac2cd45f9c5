package io.jarnetes.apiserver.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.apiserver.schema.ScalarType;
import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.kubemodel.JsonText;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Random;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.StringNode;

/** Values at the limits of their types and beyond them. No text is an address. */
record ExtremeValues(Random random) {
    /** Stands for half of a surrogate pair, which only JSON's escapes can express. */
    private static final String HALF = "HALF-A-PAIR";

    private static final List<String> INTEGERS =
            words(
                    "0 -0 1 2 -1 100 65535 65536 2147483647 -2147483648 2147483648 9007199254740993"
                            + " 9223372036854775807 -9223372036854775808");
    private static final List<String> NUMBERS =
            words(
                    "12e6 1E+2 1.0 1.50 -0.0 0.0000001 4.9e-324 1e-400 1e18 1e20 1e21 1e308 1e400"
                            + " 9223372036854775808 -9223372036854775809 18446744073709551615"
                            + " 1e99999999999 1e-99999999999 0."
                            + "3".repeat(1100)
                            + " "
                            + "7".repeat(300));
    private static final List<String> QUANTITIES =
            words(
                    "0 1n 999u 1.234567 .5 5. +1 -1 1.5Gi 8Ei 1024Ei 1000E 9e18 1e-9999 1e9999"
                            + " 9223372036854775807 9223372036854775808m 0.000000000001Ki");
    private static final List<String> TIMES =
            words(
                    "0000-01-01T00:00:00%sZ 0001-01-01T00:00:00%sZ 0001-01-01T00:00:01%sZ"
                            + " 1677-01-01T00:00:00%sZ 1969-12-31T23:59:59%sZ 1970-01-01T00:00:00%sZ"
                            + " 2024-02-29T23:59:59%s+23:59 9999-12-31T23:59:59%sZ"
                            + " 9999-12-31T23:59:59%s-01:00 0000-01-01T00:00:00%s+01:00");
    private static final List<String> DURATIONS =
            words("0 1ns -1ns 1.5h 2562047h47m16.854775807s -2562047h47m16.854775808s 2562048h");
    private static final List<String> PERCENTAGES =
            words(
                    "a 0% 1% 100% 101% 2147483648% 99999999999999999999% 000000000000000000001% -1% %");
    private static final List<String> TEXTS =
            List.of(
                    "",
                    " ",
                    "a",
                    "a.io/b",
                    "0",
                    "1e3",
                    "0o7",
                    "null",
                    "yes",
                    "~",
                    "<<",
                    "=",
                    "1:20",
                    "2001-01-01",
                    "99999999999999999999",
                    "0-99999999999999999999",
                    "a: b #c",
                    "- a",
                    "'\"\\",
                    "<&>",
                    "%s{0}$1",
                    "a,b",
                    "a\n",
                    "\n a\n\n",
                    "a \nb\t\n",
                    "\r\n",
                    "\0",
                    "a\n\u001b",
                    "\u007f\u0085",
                    "\u00a0",
                    "a\u2028b\n",
                    "\ufeffa",
                    "\ufffe",
                    "\uffff0\uffff",
                    "\u4e2d\ud83d\ude00",
                    HALF,
                    "a".repeat(63),
                    "a  b ".repeat(300),
                    "{\"a\":1e400}",
                    "[{\"key\":1}]");

    private static List<String> words(String text) {
        return List.of(text.split(" "));
    }

    /** The body of a request. */
    static String body(JsonNode tree) {
        return GoJson.text(tree).replace(HALF, "\\ud800");
    }

    static JsonNode json(String text) {
        return JsonText.read(text.getBytes(UTF_8));
    }

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    private JsonNode text(List<String> choices) {
        return StringNode.valueOf(any(choices));
    }

    JsonNode of(ScalarType type) {
        return switch (type) {
            case STRING -> text(TEXTS);
            case BOOLEAN -> BooleanNode.valueOf(oneIn(2));
            case INT32, INT64 -> json(any(oneIn(6) ? NUMBERS : INTEGERS));
            case DOUBLE -> json(any(oneIn(4) ? INTEGERS : NUMBERS));
            case BYTES -> text(List.of("", "AA==", "/+8=", "YQ\n==", "YR=="));
            case QUANTITY -> oneIn(2) ? text(QUANTITIES) : of(ScalarType.DOUBLE);
            case TIME -> StringNode.valueOf(any(TIMES).formatted(oneIn(3) ? ".999999999" : ""));
            case MICRO_TIME ->
                    StringNode.valueOf(any(TIMES).formatted(oneIn(2) ? ".999999" : ".000000"));
            case DURATION -> text(DURATIONS);
            case INT_OR_STRING -> oneIn(2) ? text(PERCENTAGES) : of(ScalarType.INT32);
            case RAW_OBJECT, OBJECT -> Trees.object().set(any(TEXTS), of(ScalarType.ANY));
            case ANY ->
                    switch (random.nextInt(6)) {
                        case 0 -> Trees.array().add(of(ScalarType.ANY)).addNull();
                        case 1 -> of(ScalarType.OBJECT);
                        case 2 -> of(ScalarType.STRING);
                        default -> of(ScalarType.DOUBLE);
                    };
        };
    }
}
