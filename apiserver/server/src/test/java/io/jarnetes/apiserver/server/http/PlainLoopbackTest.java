package io.jarnetes.apiserver.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlainLoopbackTest {

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1,true",
        "127.1.2.3,true",
        "::1,true",
        "192.0.2.1,false",
        "2001:db8::1,false"
    })
    void onlyClientsOnLoopbackMayDoWithoutTls(String address, boolean allowed) {
        InetSocketAddress client = new InetSocketAddress(InetAddress.ofLiteral(address), 40_000);
        assertThat(PlainLoopback.allows(client)).isEqualTo(allowed);
    }
}
