package io.jarnetes.apiserver.server.nodes;

import io.jarnetes.base.tls.Followed;
import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.text.pem.Pem;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * TLS for calls to kubelets and Pods. It follows its files, and sets up nothing before the first
 * call.
 */
public final class KubeletTls {

    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

    /** More are only left over from replaced files. */
    private static final int MAX_CONTEXTS = 8;

    private final @Nullable Supplier<Tls.Identity> identity;
    private final @Nullable Supplier<List<X509Certificate>> authorities;
    private final Supplier<Tls.@Nullable Identity> serving;
    private final Map<Settings, SocketTls> contexts = new HashMap<>();

    private record Settings(
            Tls.@Nullable Identity identity, @Nullable List<X509Certificate> authorities) {}

    /**
     * @param serving the identity of {@code --tls-cert-file}
     * @throws io.jarnetes.text.pem.TlsException if a file can't be read
     */
    public KubeletTls(KubeletConfig config, Supplier<Tls.@Nullable Identity> serving) {
        Path certificate = config.certificate();
        Path key = config.key();
        Path authority = config.authority();
        this.identity =
                certificate == null || key == null
                        ? null
                        : new Followed<>(
                                List.of(certificate, key),
                                () -> Tls.Identity.read(certificate, key));
        this.authorities =
                authority == null
                        ? null
                        : new Followed<>(List.of(authority), () -> Pem.certificates(authority));
        this.serving = serving;
    }

    public SocketTls forKubelets() {
        return context(identity == null ? null : identity.get(), true);
    }

    /**
     * Without a client certificate, a kubelet on this machine is shown the serving certificate. So
     * the logs of {@code jarnetes node} need no flags.
     */
    public SocketTls forLogs(String host, boolean verified) {
        if (identity != null) {
            return context(identity.get(), verified);
        }
        Tls.Identity own = host.equals("127.0.0.1") ? serving.get() : null;
        return context(own != null && suitsClients(own) ? own : null, verified);
    }

    /** As upstream's proxies, shows no certificate and accepts any: few name a Pod's address. */
    public SocketTls forPods() {
        return context(null, false);
    }

    private static boolean suitsClients(Tls.Identity own) {
        try {
            List<String> usages = own.chain().getFirst().getExtendedKeyUsage();
            return usages != null && usages.contains(CLIENT_AUTH);
        } catch (CertificateParsingException _) {
            return false;
        }
    }

    private synchronized SocketTls context(Tls.@Nullable Identity own, boolean verified) {
        if (contexts.size() > MAX_CONTEXTS) {
            contexts.clear();
        }
        return contexts.computeIfAbsent(
                new Settings(own, verified && authorities != null ? authorities.get() : null),
                settings -> new SocketTls(settings.identity, settings.authorities));
    }
}
