package io.jarnetes.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GoZonesTest {

    private static final Instant SUMMER = Instant.parse("2026-07-01T00:00:00Z");

    @ParameterizedTest
    @CsvSource({
        "EST, -05:00",
        "MST, -07:00",
        "HST, -10:00",
        "ROC, +08:00",
        "GMT+0, Z",
        "Factory, Z",
        "Europe/Berlin, +02:00"
    })
    void knowsTheNamesOfTheDatabase(String name, String offset) {
        assertThat(GoZones.isName(name)).isTrue();
        assertThat(GoZones.of(name).getRules().getOffset(SUMMER)).hasToString(offset);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Z", "+02", "UTC+2", "PST", "est"})
    void offsetsAndJavasAbbreviationsAreNotNames(String name) {
        assertThat(GoZones.isName(name)).isFalse();
    }
}
