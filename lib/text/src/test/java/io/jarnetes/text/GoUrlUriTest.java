package io.jarnetes.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoUrlUriTest {

    @ParameterizedTest
    @CsvSource({
        "https://a:1/b%2Fc?d=e&f, https://a:1/b%2Fc?d=e&f",
        "HTTPS://Host/#a, https://Host/",
        "https://a/b c/é|, https://a/b%20c/%C3%A9%7C",
        "https://a/[b]?c d%zz%20, https://a/%5Bb%5D?c%20d%25zz%20",
        "http://u%40:p%2F:@a_b, http://u%40:p%2F%3A@a_b",
        "https://[fe80::1%25eth0]:1, https://[fe80::1%eth0]:1",
        "http://:2379, http://:2379",
        "https://, https:///",
        "unix:///a b, unix:///a%20b",
        "unix:a b, unix:a%20b",
        "a/b, a/b"
    })
    void javaGetsTheUrlThatGoWouldUse(String text, String expected) {
        assertThat(GoUrl.uri(text)).hasToString(expected);
    }
}
