package io.jarnetes.apiserver.cel;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.cel.types.DeclaredType;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Expressions that are cheap by upstream's costs, but would take hours or gigabytes. */
@Tag("slow")
class LimitsTest {
    private static final String LONG_LIST = "[[1]]" + ".map(a, a + a)".repeat(30) + "[0]";
    private static final String WIDE_TREE = "[dyn(1)]" + ".map(a, dyn([a, a]))".repeat(50);

    static Stream<String> expressions() {
        return Stream.of(
                "self.replace('', self)",
                "self.split('').join(self)",
                "'%s'.format([lists.range(1000).map(i, self)])",
                "[self]" + ".map(a, dyn(a + a))".repeat(30),
                LONG_LIST + ".sum()",
                "[lists.range(50000)].all(l, l.all(a, l.filter(b, false) == []))",
                "[" + LONG_LIST + "].flatten()",
                WIDE_TREE,
                WIDE_TREE + ".all(a, a == a)",
                WIDE_TREE + ".all(a, {a: true}[a])",
                "sets.contains(lists.range(2000), lists.range(2000))");
    }

    @ParameterizedTest
    @MethodSource("expressions")
    void areCancelled(String text) throws ExpressionException {
        Expression expression = Expressions.over(Map.of("self", DeclaredType.DYN)).compile(text);
        String self = "a".repeat(100_000);
        assertThatThrownBy(() -> expression.evaluate(_ -> self, new Budget(Budget.OBJECT)))
                .hasMessageStartingWith("operation cancelled: actual cost limit exceeded");
    }
}
