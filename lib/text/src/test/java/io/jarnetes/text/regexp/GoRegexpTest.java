package io.jarnetes.text.regexp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The API server's {@code FormatsComparisonTest} compares generated expressions with Go's. */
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
                    (?i)[r-t]в       ; ſᲀ SВ   ; [ſᲀ, SВ]
                    \\pL             ; 1鿯     ; [鿯]
                    \\p{lowercase letter} ; aB ; [a]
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
    void aSearchNeverBacktracks() {
        assertThat(GoRegexp.compile("(a|a+)*b").occursIn("a".repeat(100_000))).isFalse();
    }
}
