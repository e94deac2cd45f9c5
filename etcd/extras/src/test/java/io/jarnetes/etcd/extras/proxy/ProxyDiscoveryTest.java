package io.jarnetes.etcd.extras.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.SrvRecords;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.TestPki;
import io.jarnetes.text.flags.FlagSyntax;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which members of SRV records the proxies use. A proxy stands in for a member with TLS. */
class ProxyDiscoveryTest extends ProxiedMember {
    @Test
    void onlyMembersWithACertificateForTheDomainAreUsed() throws Exception {
        var authority = TestPki.authority("ca");
        TestPki.bundle(dir.resolve("ca"), authority);
        TestPki.identity(authority, dir.resolve("cert"), dir.resolve("key"), "etcd.test");
        int port =
                proxy("--cert-file=" + dir.resolve("cert"), "--key-file=" + dir.resolve("key"))
                        .getPort();
        assertThat(found(port, "--discovery-srv=etcd.test"))
                .extracting(Backend::secure)
                .containsExactly(true);
        assertThat(found(port, "--discovery-srv=other.test")).isEmpty();
        assertThat(found(port, "--insecure-discovery")).hasSize(2);
    }

    private List<Backend> found(int port, String flag) throws Exception {
        Flags flags = new Flags(FlagSyntax.PFLAG);
        Discovery discovery =
                new Discovery(flags, flags.string("ca", dir.resolve("ca").toString(), ""));
        flags.parse(List.of(flag));
        return discovery.discovered(
                Stream.of("http", "https")
                        .map(scheme -> new SrvRecords.Server(scheme, "127.0.0.1", port, 0, 0))
                        .toList(),
                Log.none());
    }
}
