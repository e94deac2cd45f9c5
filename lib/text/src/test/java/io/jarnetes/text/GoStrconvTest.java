package io.jarnetes.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoStrconvTest {
    @ParameterizedTest
    @CsvSource({"+7, 7", "1_000, 1000", "-0X1f, -31", "010, 10", "-2147483648, -2147483648"})
    void aLiteralMayHaveASignUnderscoresAndAPrefix(String text, long value) {
        assertThat(GoStrconv.parseIntLiteral(text, 32)).isEqualTo(value);
    }

    @ParameterizedTest
    @CsvSource({
        "'', invalid syntax",
        "-, invalid syntax",
        "0x, invalid syntax",
        "0x-1, invalid syntax",
        "٣, invalid syntax",
        "2147483648, value out of range",
        "-2147483649, value out of range",
        "9223372036854775808, value out of range"
    })
    void anErrorTellsSyntaxFromRange(String text, String why) {
        assertThatThrownBy(() -> GoStrconv.parseIntLiteral(text, 32))
                .hasMessage("strconv.ParseInt: parsing \"" + text + "\": " + why);
    }

    @Test
    void anUnsignedNumberHas64BitsAndNoSign() {
        assertThat(GoStrconv.parseUint("ffffffffffffffff", 16)).isEqualTo(-1);
        assertThatThrownBy(() -> GoStrconv.parseUint("10000000000000000", 16))
                .hasMessageEndingWith("value out of range");
        assertThatThrownBy(() -> GoStrconv.parseUint("+1", 10))
                .hasMessageEndingWith("invalid syntax");
    }
}
