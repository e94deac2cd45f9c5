package io.jarnetes.base.tls;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import java.util.Collection;
import java.util.List;

/**
 * {@code --tls-min-version} and {@code --tls-cipher-suites} of Kubernetes' programs, with Go's
 * names for versions and suites.
 */
public final class ProtocolFlags {

    private static final List<String> VERSIONS =
            List.of("VersionTLS10", "VersionTLS11", "VersionTLS12", "VersionTLS13");
    private static final List<String> PROTOCOLS = List.of("TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3");

    private final Flag<String> minVersion;
    private final Flag<List<String>> cipherSuites;

    public ProtocolFlags(Flags flags) {
        minVersion =
                flags.string(
                        "tls-min-version",
                        "",
                        "Minimum TLS version of connections, such as VersionTLS13");
        cipherSuites =
                flags.strings(
                        "tls-cipher-suites", List.of(), "Cipher suites for TLS 1.2 and older");
    }

    /** For the groups of {@code --help}. */
    public List<Flag<?>> all() {
        return List.of(minVersion, cipherSuites);
    }

    /** Adds a message for each mistake, in upstream's words. */
    public void check(Collection<String> errors) {
        if (!minVersion.get().isEmpty() && !VERSIONS.contains(minVersion.get())) {
            errors.add("unknown tls version \"" + minVersion.get() + "\"");
        }
        for (String suite : cipherSuites.get()) {
            if (!GoCipherSuites.exists(suite)) {
                errors.add("Cipher suite " + suite + " not supported or doesn't exist");
            }
        }
    }

    /** The chosen protocol; call {@link #check} first. */
    public Tls.Protocol protocol() {
        int least =
                VERSIONS.indexOf(minVersion.get().isEmpty() ? "VersionTLS12" : minVersion.get());
        List<String> versions = PROTOCOLS.subList(least, PROTOCOLS.size()).reversed();
        if (cipherSuites.get().isEmpty()) {
            return new Tls.Protocol(versions, List.of());
        }
        return new Tls.Protocol(versions, GoCipherSuites.served(cipherSuites.get(), true));
    }
}
