package io.jarnetes.apiserver.cel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.google.common.base.Ascii;
import io.jarnetes.apiserver.cel.types.DeclaredType;
import io.jarnetes.tests.support.RandomInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The compiler's work and its messages are bounded, whatever the expression. */
@Tag("random")
class CompilerLimitsTest {

    /**
     * ANTLR's work is linear, but it makes kilobytes of garbage for each negative number and each
     * character beyond ASCII. Longer runs of them would pass the limit for allocations.
     */
    private static final int MAX_RANDOM_CHARACTERS = 12_000;

    private static final String TOO_COMPLEX = "expression is too complex to check its types";
    private static final Expressions LANGUAGE =
            Expressions.over(Map.of("self", DeclaredType.DYN))
                    .withPatches()
                    .withBindings()
                    .strict();

    /** An expression, and a part of its error or "OK". */
    static Stream<Arguments> largeExpressions() {
        String wide = "[1]" + ".map(a, {a: a})".repeat(8);
        String logic = "true||".repeat(31) + "true&&".repeat(31);
        return Stream.of(
                arguments("@".repeat(3_000), "...^\n1 more errors were truncated"),
                arguments("@".repeat(30_000), "at: '@'\n1 more errors were truncated"),
                arguments("a||".repeat(5_000) + "a", "^\n4936 more errors were truncated"),
                arguments("[" + "f(),".repeat(20_000) + "]", "19900 more errors were truncated"),
                arguments("[1]" + ".map(a, {a: a})".repeat(100), TOO_COMPLEX),
                arguments("[1]" + ".map(a, [[[[[[[[a]]]]]]]])".repeat(200), TOO_COMPLEX),
                arguments(wide + ".all(a, size(" + "a,".repeat(40) + "a))", ", ...)'"),
                arguments("self" + ".optMap(a, a)".repeat(100), "OK"),
                arguments("1" + "% -2".repeat(6_000), "recursion limit exceeded"),
                arguments("[".repeat(200) + "-2,".repeat(1_000) + "]".repeat(200), "OK"),
                arguments("1==1&&".repeat(16_000) + "true", "OK"),
                arguments("[" + "[],".repeat(30_000) + "]", "OK"),
                arguments("self" + ("." + "a".repeat(390)).repeat(240), "OK"),
                arguments("[".repeat(240) + 1 + "]".repeat(240), "OK"),
                arguments((logic + "!(").repeat(45) + "true" + ")".repeat(45), "OK"),
                arguments((logic + "!(").repeat(240) + "true" + ")".repeat(240), "max recursion"));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("largeExpressions")
    void largeExpressionsGetSmallAnswers(String text, String expected) {
        String answer = "OK";
        try {
            compile(text);
        } catch (ExpressionException e) {
            answer = e.getMessage();
        }
        assertThat(answer.length()).isLessThan(1 << 20);
        assertThat(answer.contains(expected))
                .as(answer.substring(Math.max(0, answer.length() - 200)))
                .isTrue();
    }

    @Test
    void anEvaluationErrorShowsOnlyTheStartOfALargeValue() throws ExpressionException {
        Expression expression = LANGUAGE.compile("{'': 1}[self]");
        assertThatThrownBy(() -> expression.evaluate(_ -> "a".repeat(1 << 20), new Budget(100)))
                .message()
                .startsWith("no such key: aaa")
                .hasSizeLessThan(100_000);
    }

    @Test
    void randomExpressionsAreCompiledOrRefused() throws IOException {
        List<String> examples =
                Files.readAllLines(Path.of("src/test/testdata/cel/results.txt")).stream()
                        .filter(line -> line.contains(" => "))
                        .map(line -> line.substring(0, line.indexOf(" => ")))
                        .toList();
        String tokens =
                "( ) [ ] { } , : ? . .? ! - + == && || ' ''' r' b' \\ \\u ` \n // 0x 9999999999 u e"
                        + " é 😀 % self null in [] {} f() .a [0] has( .map(a,{a:a}) .all(a,b,"
                        + " .optMap(a,a) .sortBy(a,a) cel.bind(a,1, Object{a: dyn( type(";
        RandomInput.ofText("cel", examples, List.of(tokens.split(" ", -1)))
                .refusedWith(ExpressionException.class)
                .feedText(1_000, text -> compile(Ascii.truncate(text, MAX_RANDOM_CHARACTERS, "")));
    }

    private static void compile(String text) throws ExpressionException {
        LANGUAGE.check(text).maxCost(DeclaredType.DYN);
    }
}
