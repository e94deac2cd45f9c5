package io.jarnetes.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.DnsServer.Target;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class SrvRecordsTest {
    @Test
    void serversWithTlsComeFirst() throws IOException {
        try (DnsServer dns = new DnsServer("_etcd-client", List.of(new Target("a.test", 2379)))) {
            assertThat(dns.records().servers("etcd-client", "", "example.com"))
                    .extracting(SrvRecords.Server::url)
                    .containsExactly("https://a.test:2379", "http://a.test:2379");
        }
    }

    @Test
    void aDomainWithoutRecordsIsAnError() throws IOException {
        try (DnsServer dns = new DnsServer("_other", List.of())) {
            assertThatThrownBy(() -> dns.records().servers("etcd-client", "b", "example.com"))
                    .hasMessage(
                            "dns lookup errors: lookup _etcd-client-ssl-b._tcp.example.com: no such"
                                    + " host and lookup _etcd-client-b._tcp.example.com: no such"
                                    + " host");
        }
    }
}
