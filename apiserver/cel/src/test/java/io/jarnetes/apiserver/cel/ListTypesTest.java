package io.jarnetes.apiserver.cel;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.cel.types.DeclaredType;
import io.jarnetes.apiserver.cel.types.DeclaredType.Identity;
import io.jarnetes.apiserver.cel.values.JsonValues;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Sums of sets and of lists with keys. The rules follow upstream's. */
class ListTypesTest {
    private static final DeclaredType ITEM =
            DeclaredType.object("item", Map.of("k", DeclaredType.INT, "v", DeclaredType.INT));
    private static final DeclaredType SET =
            DeclaredType.list(DeclaredType.INT, 5, Identity.SET, List.of());
    private static final DeclaredType KEYED =
            DeclaredType.list(ITEM, 5, Identity.KEYS, List.of("k"));
    private static final DeclaredType SELF =
            DeclaredType.object("spec", Map.of("a", SET, "b", SET, "m", KEYED, "n", KEYED));

    private static final String JSON =
            """
            {"a": [1, 2], "b": [3, 2],
             "m": [{"k": 1, "v": 1}, {"k": 2, "v": 1}], "n": [{"k": 3, "v": 2}, {"k": 2, "v": 2}]}
            """;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "self.a + self.b == self.b + self.a",
                "self.a + self.b == [3, 2, 1]",
                "[3, 2, 1] != self.a + self.b",
                "(self.a + self.b + self.a).map(x, x) == [1, 2, 3]",
                "size(self.a + [4, 4] + [4]) == 3",
                "size([1] + self.a) == 3",
                "self.a != [1, 1]",
                "self.m != [self.m[0], self.m[0]]",
                "[] + self.a == [2, 1]",
                "(self.m + self.n).map(x, x.v) == [1, 2, 2]",
                "(self.m + self.n + self.m).map(x, x.v) == [1, 1, 2]",
                "self.m + self.n == self.n + self.m + self.n",
                "self.m + self.n != self.n + self.m",
                "size(self.m + [self.n[0], self.n[0]]) == 4"
            })
    void aSumKeepsTheTypeOfItsFirstList(String rule) throws ExpressionException {
        Object self = JsonValues.of(JsonMapper.shared().readTree(JSON), SELF);
        assertThat(
                        Expressions.over(Map.of("self", SELF))
                                .compile(rule)
                                .evaluate(_ -> self, new Budget(Budget.OBJECT)))
                .isEqualTo(true);
    }
}
