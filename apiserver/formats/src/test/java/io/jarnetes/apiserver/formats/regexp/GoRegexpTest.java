package io.jarnetes.apiserver.formats.regexp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The API server's {@code FormatsComparisonTest} compares generated expressions with Go's. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GoRegexpTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    b*               ; abc     ; [, b, ]
                    a|ab             ; abab    ; [a, a]
                    a{2,3}?          ; aaaaa   ; [aa, aa]
                    (|a)*            ; a       ; [, ]
                    \\b\\w+$         ; a bc    ; [bc]
                    (?i)[r-t]в       ; ſв SВ   ; [ſв, SВ]
                    \\pL             ; 1中     ; [中]
                    \\p{Ll}          ; aB      ; [a]
                    [](]\\Q(\\E{+    ; ?({(({{ ; [(({{]
                    ((?i)a)ᲀ         ; Aᲀ      ; [Aᲀ]
                    [^[:alpha:]]     ; a😀     ; [😀]
                    (?<n>a)(?<n>\\x62) ; ab    ; [ab]
                    """)
    void findsWhatGoFinds(String expression, String text, String found) {
        assertThat(GoRegexp.compile(expression).findAll(text, 9)).hasToString(found);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    (a{100}){100}           ; invalid repeat count: `{100}`
                    ((a{1000}){1000}){1000} ; invalid repeat count: `{1000}`
                    ((a{501})*|b){2,}?      ; invalid repeat count: `{2,}?`
                    a{100}(?i)\\Q\\E{100}   ; invalid repeat count: `{100}`
                    (a                      ; missing closing ): `(a`
                    a*+                     ; invalid nested repetition operator: `*+`
                    (?=a)                   ; invalid or unsupported Perl syntax: `(?=`
                    (a)\\1                  ; invalid escape sequence: `\\1`
                    a)                      ; unexpected ): `a)`
                    """)
    void refusesWhatGoRefuses(String expression, String problem) {
        assertThatThrownBy(() -> GoRegexp.compile(expression))
                .hasMessage("error parsing regexp: " + problem);
    }

    @Test
    void sizeAndDepthAreLimited() {
        assertThat(GoRegexp.compile("(?:a?){1000}".repeat(49) + "b").occursIn("aab")).isTrue();
        assertThat(GoRegexp.compile("(".repeat(999) + "a" + ")".repeat(999)).occursIn("a"))
                .isTrue();
        assertThatThrownBy(() -> GoRegexp.compile("a{1000}".repeat(101)))
                .hasMessageContaining("expression too large");
        assertThatThrownBy(() -> GoRegexp.compile("(".repeat(1000) + "a" + ")".repeat(1000)))
                .hasMessageContaining("expression nests too deeply");
    }

    @Test
    void neighbouringAlternativesKeepTheCaseOfTheirFirstLetter() {
        assertThat(GoRegexp.compile("A.|[Aa]y").occursIn("ay")).isTrue();
    }

    /** Go finds all three; docs/reference/missing.md says so. */
    @Test
    void unicodeIsOlderThanGos() {
        assertThat(GoRegexp.compile("(?i)[r-t]в").findAll("ſᲀ SВ", 9)).containsExactly("SВ");
        assertThat(GoRegexp.compile("\\pL").occursIn("1鿯")).isFalse();
        assertThatThrownBy(() -> GoRegexp.compile("\\p{lowercase letter}"))
                .hasMessageContaining("invalid character class range");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(?i)ᲀ",
                "(?i:a|\\x{0001c88})",
                "(?i)\\Qᲁ",
                "(?i)[^]-\\x{ffff}]",
                "(?i)((?-i))[\\d-ᲀ]"
            })
    void refusesWhatWouldBeFoldedForever(String expression) {
        assertThatThrownBy(() -> GoRegexp.compile(expression))
                .hasMessageContaining("U+1C80 to U+1C88 is not supported");
    }

    /** RE2/J takes cases from the JDK, so a new JDK can bring more letters with an endless loop. */
    @Test
    void allOtherLettersAreFolded() {
        IntStream.rangeClosed(0, Character.MAX_CODE_POINT)
                .filter(c -> Character.toLowerCase(c) != c || Character.toUpperCase(c) != c)
                .filter(c -> c < 0x1c80 || c > 0x1c88)
                .mapToObj(Character::toString)
                .forEach(letter ->
                        assertThat(GoRegexp.compile("(?i)" + letter).findAll("ᲀ" + letter, 9))
                                .contains(letter));
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({
        "^{1000}, 100",
        "'a{0,1000}', 50",
        "(a?), 7500",
        "\\pL|, 495",
        "(?i)[\\x{2000}-\\x{ffff}]?, 111"
    })
    void theLargestExpressionsWork(String part, int most) {
        assertThat(GoRegexp.compile(part.repeat(most)).occursIn("aa")).isTrue();
        assertThatThrownBy(() -> GoRegexp.compile(part.repeat(most + 1)))
                .hasMessageContaining("expression too large");
    }

    @Test
    @Tag("slow")
    void theParserHasEnoughStack() {
        String common = ".".repeat(14_000);
        assertThat(GoRegexp.compile(common + "a|" + common + "b").occursIn("a")).isFalse();
        assertThat(GoRegexp.compile("[" + "\\pL".repeat(499) + "]").occursIn("a")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a*b|a", "(?:a*){1000}b"})
    void aSlowSearchIsGivenUp(String expression) {
        GoRegexp regexp = new GoRegexp(expression, Duration.ofMillis(1));
        assertThatThrownBy(() -> regexp.findAll("a".repeat(3_000_000), Long.MAX_VALUE))
                .hasMessage("matching a regular expression took too long");
    }

    @Test
    void aSearchNeverBacktracks() {
        assertThat(GoRegexp.compile("(a|a+)*b").occursIn("a".repeat(100_000))).isFalse();
    }
}
