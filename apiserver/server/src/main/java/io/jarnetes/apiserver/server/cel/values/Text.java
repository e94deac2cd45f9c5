package io.jarnetes.apiserver.server.cel.values;

import com.google.protobuf.ByteString;
import io.jarnetes.text.GoFloat;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Converts values to text, as the function {@code string} and error messages show them. */
public final class Text {

    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss").withZone(ZoneOffset.UTC);
    private static final int NANO_DIGITS = 9;

    private Text() {}

    public static String of(Object value) {
        return switch (value) {
            case Double number -> GoFloat.of(number);
            case Instant time -> time(time);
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
            default -> value.toString();
        };
    }

    /** RFC 3339 with as many digits of the fraction as needed. */
    public static String time(Instant time) {
        String fraction = fraction(time.getNano());
        return SECONDS.format(time) + fraction + "Z";
    }

    private static String fraction(int nanos) {
        if (nanos == 0) {
            return "";
        }
        String digits = "%09d".formatted(nanos);
        return "." + digits.replaceFirst("0+$", "");
    }

    /** In seconds, such as {@code 1.5s}. */
    public static String duration(Duration duration) {
        BigDecimal seconds =
                BigDecimal.valueOf(duration.getSeconds())
                        .add(BigDecimal.valueOf(duration.getNano(), NANO_DIGITS));
        return seconds.signum() == 0 ? "0s" : seconds.stripTrailingZeros().toPlainString() + "s";
    }
}
