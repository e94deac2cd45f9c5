package io.jarnetes.kubemodel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.kubemodel.Quantity.Format;
import java.math.BigDecimal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class QuantityTest {
    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "0m, 0",
        "1000m, 1",
        "0.5, 500m",
        "100m, 100m",
        "1.5Gi, 1536Mi",
        "1024Ki, 1Mi",
        "1025Ki, 1025Ki",
        "1500M, 1500M",
        "1000M, 1G",
        "0.0000000001, 1n",
        "1e3, 1e3",
        "12e2, 1200",
        "500Ki, 500Ki",
        "512Ki, 512Ki",
        "1048576, 1048576",
        "2048Mi, 2Gi",
        "-1000m, -1",
    })
    void isWrittenCanonically(String given, String canonical) {
        assertThat(Quantity.parse(given).text()).isEqualTo(canonical);
    }

    @Test
    void invalidQuantitiesGetUpstreamsErrors() {
        assertThatThrownBy(() -> Quantity.parse("1x")).hasMessageStartingWith("quantities must");
        assertThatThrownBy(() -> Quantity.parse("1GiB")).hasMessageStartingWith("quantities must");
        assertThatThrownBy(() -> Quantity.parse("1mm"))
                .hasMessage("unable to parse quantity's suffix");
    }

    @Test
    void addsComparesAndConverts() {
        Quantity gib = Quantity.parse("1Gi");
        assertThat(gib.plus(Quantity.parse("512Mi")).text()).isEqualTo("1536Mi");
        assertThat(Quantity.parse("100m").milliValue()).isEqualTo(100);
        assertThat(Quantity.parse("1001m").longValue()).isEqualTo(2);
        assertThat(gib).isGreaterThan(Quantity.parse("1G"));
    }

    @Test
    void roundsAwayFromZero() {
        assertThat(Quantity.parse("-1500m").longValue()).isEqualTo(-2);
        assertThat(Quantity.parse("1500u").milliValue()).isEqualTo(2);
        assertThat(Quantity.of(new BigDecimal("0.0000000001"), Format.DECIMAL_SI).text())
                .isEqualTo("1n");
    }

    @Test
    void hugeExponentsAreRejected() {
        assertThat(Quantity.parse("1e9999").plus(Quantity.of(1)).value().precision())
                .isEqualTo(10_000);
        assertThatThrownBy(() -> Quantity.parse("1e999999999"))
                .hasMessage("unable to parse quantity's suffix");
    }

    @Test
    void missingOrInvalidFieldsAreZero() {
        JsonNode tree = Json.of("cpu", "1500m", "memory", 2, "bad", "1x");
        assertThat(Quantity.at(tree, "cpu").milliValue()).isEqualTo(1500);
        assertThat(Quantity.at(tree, "memory").longValue()).isEqualTo(2);
        assertThat(Quantity.at(tree, "bad")).isEqualTo(Quantity.ZERO);
        assertThat(Quantity.at(tree, "pods")).isEqualTo(Quantity.ZERO);
    }

    @Test
    void isWholeRoundsUpToMilliUnits() {
        assertThat(Quantity.parse("1Ei").isWhole()).isTrue();
        assertThat(Quantity.parse("999999u").isWhole()).isTrue();
        assertThat(Quantity.parse("1500m").isWhole()).isFalse();
        assertThat(Quantity.parse("1u").isWhole()).isFalse();
    }

    @Test
    void hugeNumbersAreCappedOrRefused() {
        assertThat(Quantity.parse("-9Ei").text()).isEqualTo("-9223372036854775807");
        assertThatThrownBy(() -> Quantity.parse("1000e9999"))
                .hasMessage("unable to parse quantity's suffix");
        assertThatThrownBy(() -> Quantity.parse("9".repeat(3_000_000)))
                .hasMessage("unable to parse numeric part of quantity");
    }
}
