package io.jarnetes.etcd.ctl.etcdctl.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.SrvRecords;
import io.jarnetes.tests.support.DnsServer;
import io.jarnetes.tests.support.DnsServer.Target;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests {@code --discovery-srv} with and without {@code --insecure-discovery}. */
class SrvEndpointsTest {
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    private List<String> find(boolean insecure) throws IOException {
        try (DnsServer dns = new DnsServer("_etcd-client", List.of(new Target("a.test", 2379)))) {
            return new SrvEndpoints("example.com", "", insecure)
                    .find(
                            new SrvRecords(dns.provider()),
                            new PrintStream(said, true, StandardCharsets.UTF_8));
        }
    }

    @Test
    void insecureDiscoveryKeepsAllEndpoints() throws IOException {
        assertThat(find(true)).containsExactly("https://a.test:2379", "http://a.test:2379");
        assertThat(said.toString(StandardCharsets.UTF_8)).isEmpty();
    }

    @Test
    void secureDiscoveryIgnoresEndpointsWithoutTls() throws IOException {
        assertThat(find(false)).containsExactly("https://a.test:2379");
        assertThat(said.toString(StandardCharsets.UTF_8))
                .isEqualTo("ignoring discovered insecure endpoint \"http://a.test:2379\"\n");
    }
}
