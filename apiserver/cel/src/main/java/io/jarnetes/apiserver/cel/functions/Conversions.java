package io.jarnetes.apiserver.cel.functions;

import static io.jarnetes.apiserver.cel.functions.Library.A;
import static io.jarnetes.apiserver.cel.values.EvaluationException.noSuchOverload;

import com.google.protobuf.ByteString;
import io.jarnetes.apiserver.cel.values.EvaluationException;
import io.jarnetes.apiserver.cel.values.Text;
import io.jarnetes.apiserver.cel.values.TypeValue;
import io.jarnetes.apiserver.cel.values.Types;
import io.jarnetes.apiserver.cel.values.Uint;
import io.jarnetes.text.GoDuration;
import io.jarnetes.text.GoStrconv;
import io.jarnetes.text.GoTimestamp;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;

/** Conversions between types, such as {@code int("1")}. */
final class Conversions {

    private static final double MAX_LONG = 0x1p63;
    private static final double MAX_UNSIGNED = 0x1p64;
    private static final long FIRST_SECOND = -62_135_596_800L;
    private static final long LAST_SECOND = 253_402_300_799L;

    private Conversions() {}

    static void addTo(Library library) {
        library.body("int", a -> whole(a[0]), A)
                .body("uint", a -> unsigned(a[0]), A)
                .body("double", a -> real(a[0]), A)
                .body("bool", a -> bool(a[0]), A)
                .body("bytes", a -> bytes(a[0]), A)
                .body("string", a -> text(a[0]), A)
                .body("timestamp", a -> timestamp(a[0]), A)
                .body("duration", a -> duration(a[0]), A)
                .body("dyn", a -> a[0], A)
                .body("type", a -> new TypeValue(Types.name(a[0])), A);
    }

    private static EvaluationException unfit(Object value, String type) {
        return new EvaluationException(
                "type conversion error from '" + Types.name(value) + "' to '" + type + "'");
    }

    private static Object whole(Object value) throws EvaluationException {
        return switch (value) {
            case Long number -> number;
            case Uint number when number.bits() >= 0 -> number.bits();
            case Uint number -> throw new EvaluationException("integer overflow");
            case Double number when number > -MAX_LONG && number < MAX_LONG -> number.longValue();
            case Double number -> throw new EvaluationException("integer overflow");
            case GoTimestamp time -> time.instant().getEpochSecond();
            case Duration duration -> duration.toNanos();
            case String text when text.matches("[+-]?[0-9]+") -> {
                try {
                    yield Long.parseLong(text);
                } catch (NumberFormatException e) {
                    throw unfit(value, "int");
                }
            }
            case String _ -> throw unfit(value, "int");
            default -> throw noSuchOverload("int", value);
        };
    }

    private static Object unsigned(Object value) throws EvaluationException {
        return switch (value) {
            case Uint number -> number;
            case Long number when number >= 0 -> new Uint(number);
            case Long number -> throw new EvaluationException("unsigned integer overflow");
            case Double number when number >= 0 && number < MAX_UNSIGNED ->
                    new Uint(new java.math.BigDecimal(number).toBigInteger().longValue());
            case Double number -> throw new EvaluationException("unsigned integer overflow");
            case String text when text.matches("[0-9]+") -> {
                try {
                    yield new Uint(Long.parseUnsignedLong(text));
                } catch (NumberFormatException e) {
                    throw unfit(value, "uint");
                }
            }
            case String _ -> throw unfit(value, "uint");
            default -> throw noSuchOverload("uint", value);
        };
    }

    private static Object real(Object value) throws EvaluationException {
        return switch (value) {
            case Double number -> number;
            case Long number -> number.doubleValue();
            case Uint number -> number.toDouble();
            case String text -> {
                try {
                    yield GoStrconv.parseFloat(text);
                } catch (NumberFormatException e) {
                    throw unfit(value, "double");
                }
            }
            default -> throw noSuchOverload("double", value);
        };
    }

    private static Object bool(Object value) throws EvaluationException {
        if (value instanceof Boolean) {
            return value;
        }
        if (value instanceof String text) {
            try {
                return GoStrconv.parseBool(text);
            } catch (IllegalArgumentException e) {
                throw unfit(value, "bool");
            }
        }
        throw noSuchOverload("bool", value);
    }

    private static Object bytes(Object value) throws EvaluationException {
        return switch (value) {
            case ByteString bytes -> bytes;
            case String text -> ByteString.copyFromUtf8(text);
            default -> throw noSuchOverload("bytes", value);
        };
    }

    static String text(Object value) throws EvaluationException {
        return switch (value) {
            case String text -> text;
            case ByteString bytes -> {
                try {
                    yield StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(bytes.asReadOnlyByteBuffer())
                            .toString();
                } catch (CharacterCodingException e) {
                    throw new EvaluationException(
                            "invalid UTF-8 in bytes, cannot convert to string");
                }
            }
            case Boolean v -> v.toString();
            case Long v -> v.toString();
            case Uint v -> v.toString();
            case Double v -> Text.of(v);
            case GoTimestamp v -> Text.of(v);
            case Duration v -> Text.of(v);
            case Addresses.Ip v -> v.toString();
            case Addresses.Cidr v -> v.toString();
            default -> throw noSuchOverload("string", value);
        };
    }

    private static Object timestamp(Object value) throws EvaluationException {
        return switch (value) {
            case GoTimestamp time -> time;
            case Long seconds ->
                    inRange(
                            new GoTimestamp(
                                    Instant.ofEpochSecond(
                                            Math.clamp(seconds, FIRST_SECOND - 1, LAST_SECOND + 1)),
                                    0));
            case String text -> {
                try {
                    yield inRange(GoTimestamp.parse(text, GoTimestamp.Layout.RFC3339));
                } catch (IllegalArgumentException e) {
                    throw unfit(value, "google.protobuf.Timestamp");
                }
            }
            default -> throw noSuchOverload("timestamp", value);
        };
    }

    static GoTimestamp inRange(GoTimestamp time) throws EvaluationException {
        long second = time.instant().getEpochSecond();
        if (second < FIRST_SECOND || second > LAST_SECOND) {
            throw new EvaluationException("timestamp overflow");
        }
        return time;
    }

    private static Object duration(Object value) throws EvaluationException {
        return switch (value) {
            case Duration duration -> duration;
            case String text -> {
                try {
                    yield GoDuration.parse(text);
                } catch (IllegalArgumentException e) {
                    throw unfit(value, "google.protobuf.Duration");
                }
            }
            default -> throw noSuchOverload("duration", value);
        };
    }
}
