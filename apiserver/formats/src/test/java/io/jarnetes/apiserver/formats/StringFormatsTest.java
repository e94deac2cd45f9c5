package io.jarnetes.apiserver.formats;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StringFormatsTest {

    @ParameterizedTest
    @CsvSource({
        "date-time,2026-01-01T00:00:00Z,yesterday",
        "date,2026-01-31,2026-02-31",
        "duration,1h30m,soon",
        "ipv4,10.0.0.1,::1",
        "ipv6,::1,10.0.0.1",
        "cidr,10.0.0.0/8,10.0.0.0",
        "hostname,a.example.com,-a",
        "email,a@example.com,a",
        "uuid,123e4567-e89b-12d3-a456-426614174000,123",
        "byte,YWJj,*",
        "byte,YQ==,YQ",
        "duration,30d,1y",
        "duration,22 ns,22",
        "date-time,2024-01-02t03:04:05z,2024-01-02T03:04Z",
        "uri,https://a/{x},https://a.io#@b.io/",
        "uri,db://a:1:2,http://a:1:2",
        "email,Bob <b@a.io>,a..b@c",
        "hostname,bücher.de,1.2.3.4",
        "cidr,010.0.0.0/8,10.0.0.0/33",
        "mac,00005e005301,00:00-5e:00:53:01",
        "isbn,1-234-56789-X,1234567890",
        "creditcard,4111 1111 1111 1111,4111111111111112",
        "k8s-short-name,a-b,a.b"
    })
    void checksFormats(String format, String right, String wrong) {
        assertThat(StringFormats.holds(format, right)).isTrue();
        assertThat(StringFormats.holds(format, wrong)).isFalse();
        assertThat(StringFormats.holds("unknown-" + format, wrong)).isTrue();
    }

    @Test
    void anInvalidStoredPatternMatchesNothingAndSaysWhy() {
        SchemaPattern pattern = SchemaPattern.of("(a{100}){0,100}");
        assertThat(pattern.occursIn("")).isFalse();
        assertThat(pattern.toString()).contains("but pattern is invalid", "invalid repeat count");
    }
}
