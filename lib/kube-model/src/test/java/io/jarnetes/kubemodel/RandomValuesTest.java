package io.jarnetes.kubemodel;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubemodel.syntax.AddressRange;
import io.jarnetes.kubemodel.syntax.NameRules;
import io.jarnetes.tests.support.RandomInput;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Damaged values of the fields that have a syntax of their own. */
@Tag("random")
class RandomValuesTest {

    @Test
    void schedules() {
        RandomInput.ofText(
                        "cron",
                        List.of(
                                "*/15 1-5,7 ? jan-dec/2 mon",
                                "TZ=Australia/Lord_Howe 0 12 4 4 *",
                                "CRON_TZ=Pacific/Apia @daily",
                                "@every 1h30m",
                                "0 0 30 2 *"),
                        List.of(",", "-", "/", "*", " ", "9", "0", "1,"))
                .refusedWith(IllegalArgumentException.class)
                .feedText(
                        2000,
                        text -> {
                            Instant after = Instant.ofEpochSecond(text.hashCode());
                            CronSchedule.parse(text, ZoneOffset.UTC)
                                    .next(after)
                                    .ifPresent(next -> assertThat(next).isAfter(after));
                        });
    }

    @Test
    void quantities() {
        RandomInput.ofText(
                        "quantities",
                        List.of("1.5Gi", "-100m", "+12e-3", ".5E", "7"),
                        List.of("9", "0", ".", "e", "i", "n", "-"))
                .refusedWith(NumberFormatException.class)
                .feedText(
                        3000,
                        text -> {
                            Quantity quantity = Quantity.parse(text);
                            quantity.plus(Quantity.of(1)).milliValue();
                            // Beyond the last suffix, upstream drops the zeros when it writes.
                            if (Math.abs(quantity.value().doubleValue()) < 1e21) {
                                assertThat(Quantity.parse(quantity.toString()))
                                        .isEqualByComparingTo(quantity);
                            }
                        });
    }

    @Test
    void addressRanges() {
        RandomInput.ofText(
                        "CIDRs",
                        List.of("10.0.0.0/24", "fd00::1:0/108", "::ffff:1.2.3.4/128"),
                        List.of(":", "::", ".", "0", "9", "/", "%", "-"))
                .refusedWith(IllegalArgumentException.class)
                .roundTripText(2000, AddressRange::parse, AddressRange::toString);
    }

    @Test
    void names() {
        RandomInput.ofText(
                        "names",
                        List.of("*.a-b.c", "a.io/B_c"),
                        List.of("a.", "-", "_", "/", "a", "\n"))
                .feedText(
                        1000,
                        name -> {
                            NameRules.dns1123Label(name);
                            NameRules.qualifiedName(name);
                            NameRules.wildcardSubdomain(name);
                            NameRules.underscoredSubdomain(name);
                            NameRules.labelValue(name);
                            NameRules.configMapKey(name);
                            NameRules.portName(name);
                        });
    }

    @Test
    void theLetterOfAPortNameMayStandInAnyLine() {
        assertThat(NameRules.portName("a".repeat(500_000) + "\n"))
                .doesNotContain("must contain at least one letter (a-z)")
                .hasSize(2);
    }
}
