package io.jarnetes.apiserver.cel.program;

import com.google.protobuf.ByteString;
import io.jarnetes.apiserver.cel.values.CostLimitException;
import io.jarnetes.apiserver.cel.values.Sizes;
import io.jarnetes.apiserver.cel.values.TypedList;
import io.jarnetes.apiserver.cel.values.Types;
import java.util.Map;
import java.util.Set;

/** The work of calls whose time or memory can be far above their cost; see {@link Frame#work}. */
final class CallWork {
    private static final int CHARACTERS_PER_STEP = 2;
    private static final int STEPS_PER_NEW_ELEMENT = 5;

    /** These visit the elements of their arguments. */
    private static final Set<String> VISITING =
            Set.of(
                    "_==_",
                    "_!=_",
                    "@in",
                    "indexOf",
                    "lastIndexOf",
                    "includes",
                    "isSorted",
                    "sum",
                    "min",
                    "max",
                    "join",
                    "format",
                    "flatten",
                    "distinct",
                    "sets.contains",
                    "sets.equivalent",
                    "sets.intersects",
                    "optional.unwrap",
                    "unwrapOpt",
                    "cel.@mapInsert");

    /** These fill a new list or map. */
    private static final Set<String> FILLING = Set.of("split", "findAll", "flatten", "getQuery");

    private CallWork() {}

    static long before(String function, Object[] arguments) throws CostLimitException {
        boolean merges = function.equals("_+_") && arguments[0] instanceof TypedList;
        if (!merges && !VISITING.contains(function)) {
            return 0;
        }
        // A map in which a key is looked up or inserted isn't visited.
        int from = function.equals("cel.@mapInsert") ? 1 : 0;
        int to = function.equals("@in") && arguments[1] instanceof Map ? 1 : arguments.length;
        long steps = 0;
        for (int i = from; i < to; i++) {
            steps += Sizes.builtElements(arguments[i]);
        }
        return steps;
    }

    static long after(String function, Object result) {
        return switch (result) {
            case String text -> text.length() / CHARACTERS_PER_STEP;
            case ByteString bytes -> bytes.size() / CHARACTERS_PER_STEP;
            default -> FILLING.contains(function) ? Types.size(result) * STEPS_PER_NEW_ELEMENT : 0;
        };
    }
}
