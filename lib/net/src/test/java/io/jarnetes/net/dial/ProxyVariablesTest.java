package io.jarnetes.net.dial;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxyVariablesTest {
    private static @Nullable URI proxy(Map<String, String> environment, String url) {
        return new ProxyVariables(environment).proxy(URI.create(url));
    }

    @Test
    void eachSchemeHasItsVariableAndCapitalsWin() {
        Map<String, String> both =
                Map.of("HTTPS_PROXY", "a", "https_proxy", "b", "HTTP_PROXY", "", "http_proxy", "c");
        assertThat(proxy(both, "https://far")).hasToString("http://a");
        assertThat(proxy(both, "http://far")).hasToString("http://c");
        assertThat(proxy(Map.of("HTTP_PROXY", "a"), "https://far")).isNull();
        assertThat(proxy(Map.of("HTTPS_PROXY", "a"), "http://far")).isNull();
    }

    @ParameterizedTest
    @CsvSource({"u:p@a:3128, http://u:p@a:3128", "SOCKS5://a, socks5://a", "a b,", "://a,"})
    void theProxyIsAUrlOrAHost(String value, @Nullable URI expected) {
        assertThat(proxy(Map.of("HTTPS_PROXY", value), "https://far")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ''                | localhost        | true
                    ''                | 127.0.0.2:1      | true
                    ''                | [::1]            | true
                    ''                | 0.0.0.0          | true
                    ''                | a.example.       | false
                    x, *              | 192.0.2.1        | true
                    x, A.example      | a.EXAMPLE        | true
                    a.example         | b.a.example      | true
                    a.example         | ba.example       | false
                    .a.example        | a.example        | false
                    .a.example        | b.a.example      | true
                    *.a.example       | a.example        | false
                    *.a.example       | b.a.example      | true
                    *a.example        | ba.example       | false
                    a.example:443     | a.example        | true
                    a.example:80      | a.example        | false
                    :443,a:b,/,::1/x  | a.example        | false
                    192.0.2.1         | 192.0.2.1:8      | true
                    192.0.2.1:8       | 192.0.2.1:9      | false
                    2.1               | 192.0.2.1        | false
                    192.0.2.9/25      | 192.0.2.127      | true
                    192.0.2.9/25      | 192.0.2.128      | false
                    192.0.2.0/33      | 192.0.2.0        | false
                    0.0.0.0/0         | 192.0.2.1        | true
                    0.0.0.0/0         | a.example        | false
                    0.0.0.0/0         | [2001:db8::1]    | false
                    ::/0              | 192.0.2.1        | false
                    2001:db8::/64     | [2001:db8::1]    | true
                    2001:db8::/64     | [2001:db8:1::1]  | false
                    2001:db8:0::1     | [2001:db8::1]    | true
                    [2001:db8::1]:8   | [2001:db8::1]:8  | true
                    [2001:db8::1]:8   | [2001:db8::1]    | false
                    """)
    void someServersAreCalledDirectly(String noProxy, String server, boolean direct) {
        assertThat(proxy(Map.of("HTTPS_PROXY", "p", "no_proxy", noProxy), "https://" + server))
                .isEqualTo(direct ? null : URI.create("http://p"));
    }

    @Test
    void allAddressesOfThisMachineAreCalledDirectly() throws SocketException {
        ProxyVariables variables = new ProxyVariables(Map.of("HTTPS_PROXY", "p"));
        assertThat(NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses))
                .allMatch(own -> variables.proxy(true, own.getHostAddress(), 1) == null);
    }
}
