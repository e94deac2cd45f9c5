package io.jarnetes.apiserver.server.options;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.base.tls.ProtocolFlags;
import io.jarnetes.base.tls.Tls;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The TLS settings of the server: {@link ProtocolFlags}, and {@code --tls-sni-cert-key}. */
final class TlsFlags {

    /** A colon, but not that of a Windows drive. */
    private static final String BEFORE_HOSTS = ":(?![/\\\\])";

    private final ProtocolFlags protocol;
    private final Flag<List<String>> named;

    TlsFlags(Flags flags) {
        protocol = new ProtocolFlags(flags);
        named = flags.stringArray("tls-sni-cert-key", List.of(), "");
    }

    void check(List<String> errors) {
        for (String text : named.get()) {
            String complaint = complaint(text);
            if (!complaint.isEmpty()) {
                errors.add(
                        "invalid argument \""
                                + text
                                + "\" for \"--tls-sni-cert-key\" flag: "
                                + complaint);
            }
        }
        protocol.check(errors);
    }

    private static String complaint(String text) {
        String[] parts = text.split(BEFORE_HOSTS, 2);
        if (parts.length == 2 && parts[1].isBlank()) {
            return "empty names list is not allowed";
        }
        return parts[0].split(",", -1).length == 2
                ? ""
                : "expected comma separated certificate and key file paths";
    }

    /** The certificates of {@code --tls-sni-cert-key}: {@code CERT,KEY:HOST,HOST}. */
    List<ApiServerConfig.NamedCertificate> named() {
        return named.get().stream().map(TlsFlags::certificate).toList();
    }

    private static ApiServerConfig.NamedCertificate certificate(String text) {
        String[] parts = text.split(BEFORE_HOSTS, 2);
        String[] files = parts[0].split(",");
        List<String> hosts =
                parts.length == 1
                        ? List.of()
                        : Stream.of(parts[1].split(",")).map(String::strip).toList();
        return new ApiServerConfig.NamedCertificate(
                Path.of(files[0].strip()), Path.of(files[1].strip()), hosts);
    }

    Tls.Protocol protocol() {
        return protocol.protocol();
    }
}
