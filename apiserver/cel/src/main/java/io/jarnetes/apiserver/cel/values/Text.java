package io.jarnetes.apiserver.cel.values;

import com.google.protobuf.ByteString;
import io.jarnetes.text.GoDuration;
import io.jarnetes.text.GoFloat;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Converts values to text, as the function {@code string} and error messages show them. */
public final class Text {

    private Text() {}

    public static String of(Object value) {
        return switch (value) {
            case Double number -> GoFloat.of(number);

            case Duration duration -> duration(duration);
            case ByteString bytes -> bytes.toStringUtf8();
            case List<?> list ->
                    list.stream().map(Text::of).collect(Collectors.joining(", ", "[", "]"));
            case Map<?, ?> map ->
                    map.entrySet().stream()
                            .map(each -> of(each.getKey()) + ": " + of(each.getValue()))
                            .collect(Collectors.joining(", ", "{", "}"));
            case Optional<?> optional ->
                    optional.map(present -> "optional(" + of(present) + ")")
                            .orElse("optional.none()");
            case Opaque opaque -> opaque.typeName();
            default -> value.toString();
        };
    }

    /** In seconds, such as {@code 1.5s}. */
    public static String duration(Duration duration) {
        BigDecimal seconds = BigDecimal.valueOf(GoDuration.in(duration, Duration.ofSeconds(1)));
        return seconds.signum() == 0 ? "0s" : seconds.stripTrailingZeros().toPlainString() + "s";
    }
}
