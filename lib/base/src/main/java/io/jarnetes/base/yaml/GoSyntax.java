package io.jarnetes.base.yaml;

import io.jarnetes.text.GoQuote;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Values as Go's {@code %#v} prints them, for messages. */
final class GoSyntax {

    private GoSyntax() {}

    static String of(@Nullable Object value) {
        return switch (value) {
            case null -> "<nil>";
            case String text -> GoQuote.of(text);
            case BigInteger large -> "0x" + large.toString(16);
            case Double real -> JsonTrees.number(real).asString();
            case List<?> items ->
                    items.stream()
                            .map(GoSyntax::inner)
                            .collect(Collectors.joining(", ", "[]interface {}{", "}"));
            case Map<?, ?> map ->
                    map.entrySet().stream()
                            .map(each -> inner(each.getKey()) + ":" + inner(each.getValue()))
                            .sorted()
                            .collect(
                                    Collectors.joining(
                                            ", ", "map[interface {}]interface {}{", "}"));
            default -> value.toString();
        };
    }

    private static String inner(@Nullable Object value) {
        return value == null ? "interface {}(nil)" : of(value);
    }
}
