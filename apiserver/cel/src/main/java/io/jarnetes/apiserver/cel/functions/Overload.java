package io.jarnetes.apiserver.cel.functions;

import com.google.protobuf.ByteString;
import dev.cel.common.types.CelType;
import dev.cel.common.types.MapType;
import io.jarnetes.apiserver.cel.values.EvaluationException;
import io.jarnetes.apiserver.cel.values.Null;
import io.jarnetes.apiserver.cel.values.Opaque;
import io.jarnetes.apiserver.cel.values.TypeValue;
import io.jarnetes.apiserver.cel.values.Uint;
import io.jarnetes.text.GoTimestamp;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One overload of a function: its parameters and its body.
 *
 * @param id the compiler's name for it; empty for a body that serves {@link Signatures}
 */
record Overload(String id, List<CelType> parameters, Body body) {

    /** The body of a function, called with arguments of its parameters' types. */
    @FunctionalInterface
    interface Body {
        /**
         * Computes the result.
         *
         * @throws EvaluationException for an error of the language
         */
        Object apply(Object[] arguments) throws EvaluationException;
    }

    boolean takes(Object[] arguments) {
        if (arguments.length != parameters.size()) {
            return false;
        }
        for (int i = 0; i < arguments.length; i++) {
            if (!fits(parameters.get(i), arguments[i])) {
                return false;
            }
        }
        return true;
    }

    private static boolean fits(CelType type, Object value) {
        return switch (type.kind()) {
            case BOOL -> value instanceof Boolean;
            case BYTES -> value instanceof ByteString;
            case DOUBLE -> value instanceof Double;
            case DURATION -> value instanceof Duration;
            case INT -> value instanceof Long;
            case LIST -> value instanceof List<?>;
            case MAP -> value instanceof Map<?, ?> && type instanceof MapType;
            case NULL_TYPE -> value instanceof Null;
            case STRING -> value instanceof String;
            case TIMESTAMP -> value instanceof GoTimestamp;
            case TYPE -> value instanceof TypeValue;
            case UINT -> value instanceof Uint;
            case OPAQUE ->
                    value instanceof Optional<?> && type.name().equals("optional_type")
                            || value instanceof Opaque opaque
                                    && opaque.typeName().equals(type.name());
            default -> true;
        };
    }
}
