package io.jarnetes.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.tests.support.DnsServer;
import io.jarnetes.tests.support.DnsServer.Target;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class SrvRecordsTest {
    @Test
    void serversWithTlsComeFirst() throws IOException {
        try (DnsServer dns = new DnsServer("_etcd-client", List.of(new Target("a.test", 2379)))) {
            assertThat(new SrvRecords(dns.provider()).servers("etcd-client", "", "example.com"))
                    .extracting(SrvRecords.Server::url)
                    .containsExactly("https://a.test:2379", "http://a.test:2379");
        }
    }

    @Test
    void aDomainWithoutRecordsIsAnError() throws IOException {
        try (DnsServer dns = new DnsServer("_other", List.of())) {
            assertThatThrownBy(() ->
                            new SrvRecords(dns.provider())
                                    .servers("etcd-client", "b", "example.com"))
                    .hasMessage(
                            "dns lookup errors: lookup _etcd-client-ssl-b._tcp.example.com: no such"
                                    + " host and lookup _etcd-client-b._tcp.example.com: no such"
                                    + " host");
        }
    }

    @Test
    void aShortDomainIsCompleted() throws IOException {
        // In a query, each label follows its length.
        try (DnsServer dns =
                new DnsServer("_s\4_tcp\4etcd\1b\4test", List.of(new Target("a.test", 1)))) {
            SrvRecords records =
                    new SrvRecords(
                            dns.provider(),
                            () -> SearchList.parse(List.of("search a.test b.test")));
            assertThat(records.servers("s", "", "etcd", "http")).hasSize(1);
        }
    }

    @Test
    void theNumberOfDotsDecidesTheOrder() {
        SearchList list =
                SearchList.parse(
                        List.of(
                                "domain old",
                                "# search no",
                                "search a b",
                                "options edns0 ndots:2"));
        assertThat(list.candidates("x.y")).containsExactly("x.y.a", "x.y.b", "x.y");
        assertThat(list.candidates("x.y.z")).containsExactly("x.y.z", "x.y.z.a", "x.y.z.b");
        assertThat(list.candidates("x.")).containsExactly("x.");
    }
}
