package io.jarnetes.etcd.extras.proxy;

import io.jarnetes.base.SrvRecords;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.net.dial.SocketDialer;
import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Flags for finding the members, either by a list of endpoints or through DNS records. */
final class Discovery {
    private static final int TIMEOUT_MILLIS = 5_000;

    private final Flag<List<String>> endpoints;
    private final Flag<String> domain;
    private final Flag<String> serviceName;
    private final Flag<Boolean> insecure;
    private final Flag<String> authority;

    /**
     * @param authority the flag with the certificate authority for members found through DNS
     */
    Discovery(Flags flags, Flag<String> authority) {
        this.authority = authority;
        // Upstream's default, which fits a cluster of one member.
        endpoints =
                flags.strings(
                        "endpoints",
                        List.of("127.0.0.1:2379"),
                        "Client URLs or addresses of the members, separated by commas.");
        domain =
                flags.string("discovery-srv", "", "DNS domain whose SRV records list the members.");
        serviceName =
                flags.string(
                        "discovery-srv-name", "", "Suffix of the service's name in SRV records.");
        insecure =
                flags.bool(
                        "insecure-discovery",
                        false,
                        "Also accept members from SRV records that don't use TLS.");
    }

    /**
     * @throws IllegalArgumentException for an invalid endpoint
     * @throws io.jarnetes.etcd.server.config.BootException if there are no DNS records
     */
    List<Backend> backends(Log log) {
        List<Backend> found = domain.get().isEmpty() ? List.of() : discovered(servers(), log);
        return found.isEmpty() ? endpoints.get().stream().map(Backend::of).toList() : found;
    }

    List<Backend> discovered(List<SrvRecords.Server> servers, Log log) {
        List<Backend> found = new ArrayList<>();
        for (SrvRecords.Server c : servers) {
            boolean secure = c.scheme().equals("https");
            Backend backend = new Backend(c.host(), c.port(), secure, c.priority(), c.weight());
            if (insecure.get() || (secure && isTrusted(backend, log))) {
                found.add(backend);
            }
        }
        log.info("discovered cluster from SRV", "srv-server", domain.get(), "endpoints", found);
        return found;
    }

    private List<SrvRecords.Server> servers() {
        try {
            return new SrvRecords(SrvRecords.SYSTEM)
                    .servers("etcd-client", serviceName.get(), domain.get());
        } catch (IOException e) {
            throw new BootException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Whether a member has a certificate for the domain. */
    private boolean isTrusted(Backend backend, Log log) {
        try (Socket plain =
                SocketDialer.tcp(
                        backend.host(), backend.port(), Duration.ofMillis(TIMEOUT_MILLIS))) {
            plain.setSoTimeout(TIMEOUT_MILLIS);
            String ca = authority.get();
            SocketTls tls =
                    new SocketTls(
                            null,
                            ca.isEmpty() ? Tls.systemAuthorities() : Pem.certificates(Path.of(ca)));
            tls.connect(plain, domain.get(), backend.port()).close();
            return true;
        } catch (IOException e) {
            log.warn(
                    "failed to validate discovered endpoint",
                    "endpoint",
                    backend.address(),
                    "error",
                    e.getMessage());
            return false;
        }
    }
}
