package io.jarnetes.apiserver.cel.values;

import com.google.protobuf.ByteString;
import io.jarnetes.text.GoTimestamp;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Names and sizes of values. */
public final class Types {

    private Types() {}

    /** The name of a value's type, as {@code type(x)} shows it. */
    public static String name(Object value) {
        return switch (value) {
            case Null n -> "null_type";
            case Boolean b -> "bool";
            case Long l -> "int";
            case Uint u -> "uint";
            case Double d -> "double";
            case String s -> "string";
            case ByteString b -> "bytes";
            case GoTimestamp t -> "google.protobuf.Timestamp";
            case Duration d -> "google.protobuf.Duration";
            case TypeValue t -> "type";
            case Optional<?> o -> "optional_type";
            case List<?> l -> "list";
            case StructValue struct -> struct.typeName();
            case Map<?, ?> m -> "map";
            case Opaque opaque -> opaque.typeName();
            default -> value.getClass().getSimpleName();
        };
    }

    /**
     * The result of {@code size(x)}, which determines the cost of functions: characters, bytes,
     * elements or entries; 1 for values without a size.
     */
    public static long size(Object value) {
        return switch (value) {
            case String text -> text.codePointCount(0, text.length());
            case ByteString bytes -> bytes.size();
            case List<?> list -> list.size();
            case Map<?, ?> map -> map.size();
            case Optional<?> optional when optional.isPresent() -> size(optional.get());
            case Opaque opaque -> opaque.size();
            default -> 1;
        };
    }
}
