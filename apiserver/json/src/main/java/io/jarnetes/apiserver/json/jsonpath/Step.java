package io.jarnetes.apiserver.json.jsonpath;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** One step of a path, from some values to the next ones. */
sealed interface Step {

    /** {@code .name} and {@code ['name']}. */
    record Member(String name) implements Step {}

    /** {@code .*}. */
    record Children() implements Step {}

    /** {@code ..}: the value and all containers in it. */
    record Descendants() implements Step {}

    /**
     * {@code [1]}, {@code [1:-1:2]} and {@code [*]}; negative places count from the end.
     *
     * @param to the first place after it; null for the end
     */
    record Slice(long from, @Nullable Long to, long stride) implements Step {}

    /** {@code [0,2]} and {@code ['a','b']}. */
    record Union(List<List<Step>> paths) implements Step {}

    /**
     * {@code [?(@.a > 1)]}.
     *
     * @param operator empty if the left side only has to exist
     */
    record Filter(List<Step> left, String operator, List<Step> right) implements Step {}

    /** A string, number or boolean. */
    record Constant(JsonNode value) implements Step {}

    /** A bare word. It is well formed, but has a meaning only in kubectl's templates. */
    record Word(String text) implements Step {}
}
