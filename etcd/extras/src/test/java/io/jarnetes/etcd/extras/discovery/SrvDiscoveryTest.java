package io.jarnetes.etcd.extras.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.SrvRecords;
import io.jarnetes.base.log.Log;
import io.jarnetes.tests.support.DnsServer;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Finds members through SRV records of a small DNS server on loopback. */
class SrvDiscoveryTest {
    private DnsServer dns;

    @BeforeEach
    void serve() throws IOException {
        dns =
                new DnsServer(
                        "_etcd-server-test",
                        List.of(
                                new DnsServer.Target("127.0.0.1", 2380),
                                new DnsServer.Target("127.0.0.2", 2390)));
    }

    @AfterEach
    void close() {
        dns.close();
    }

    private SrvDiscovery discovery() {
        return new SrvDiscovery(new SrvRecords(dns.provider()), Log.none());
    }

    @Test
    void recordsNameTheInitialMembers() {
        List<URI> own = List.of(URI.create("http://127.0.0.2:2390"));
        assertThat(discovery().members("example.com", "test", "me", own))
                .containsEntry("me", List.of("http://127.0.0.2:2390"))
                .containsEntry("0", List.of("http://127.0.0.1:2380"))
                .hasSize(2);
    }

    @Test
    void thisMemberMustBeInTheRecords() {
        List<URI> own = List.of(URI.create("http://127.0.0.3:2390"));
        assertThatThrownBy(() -> discovery().members("example.com", "test", "me", own))
                .hasMessage(
                        "error setting up initial cluster: cannot find local etcd member \"me\" in"
                                + " SRV records");
    }

    @Test
    void aDomainWithoutRecordsIsNamedInTheError() {
        assertThatThrownBy(() -> discovery().members("example.com", "", "me", List.of()))
                .hasMessageStartingWith("error setting up initial cluster: error querying DNS SRV")
                .hasMessageContaining("_etcd-server-ssl");
    }

    @Test
    void aMemberMayBeNamedByANumber() {
        List<URI> own = List.of(URI.create("http://127.0.0.2:2390"));
        assertThat(discovery().members("example.com", "test", "0", own)).hasSize(2);
    }
}
