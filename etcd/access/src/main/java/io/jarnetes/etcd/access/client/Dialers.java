package io.jarnetes.etcd.access.client;

import io.jarnetes.etcd.rpc.wire.Silence;
import io.jarnetes.text.pem.TlsException;
import java.io.File;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gives each new connection the certificates that are in the files now, so that a long-lived
 * client, such as the console's, outlasts their renewal.
 */
final class Dialers {
    private static final Duration NO_PINGS = Duration.ofDays(365);
    private static final Duration GO_PING_TIMEOUT = Duration.ofSeconds(20);

    private final ClientConfig config;
    private final Endpoint first;
    private List<Long> read;
    private Dialer dialer;

    /**
     * @throws TlsException if a file can't be used
     */
    Dialers(ClientConfig config, Endpoint first) {
        this.config = config;
        this.first = first;
        read = modified(config.security());
        dialer = dialer(config, first);
    }

    synchronized Dialer current() {
        List<Long> modified = modified(config.security());
        if (!modified.equals(read)) {
            try {
                dialer = dialer(config, first);
                read = modified;
            } catch (TlsException e) {
                // The files are damaged or half replaced, and the old certificates may still work.
            }
        }
        return dialer;
    }

    private static Dialer dialer(ClientConfig config, Endpoint first) {
        // As in Go, a time of 0 turns pings off, and a time-out of 0 means the default.
        Duration time = config.keepAliveTime();
        Duration timeout = config.keepAliveTimeout();
        return new Dialer(
                Client.security(config, first),
                time.isPositive() ? Silence.clientInterval(time) : NO_PINGS,
                timeout.isPositive() ? timeout : GO_PING_TIMEOUT);
    }

    private static List<Long> modified(@Nullable Security tls) {
        return tls == null
                ? List.of()
                : List.of(
                        modified(tls.certificate()),
                        modified(tls.key()),
                        modified(tls.authorities()));
    }

    private static long modified(String name) {
        File file = new File(name);
        // A pipe can be read only once.
        return file.isFile() ? file.lastModified() : 0;
    }
}
