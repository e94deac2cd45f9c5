package io.jarnetes.kubeclient.component;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.base.log.Log;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.text.GoQuote;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The flags that make a {@link Delegation}. */
final class DelegationFlags {
    private final Flag<String> authentication;
    private final Flag<String> authorization;
    private final Flag<String> clientCa;
    private final Flag<Boolean> skipLookup;
    private final Flag<List<String>> openPaths;
    private final Flag<Duration> tokenTtl;
    private final Flag<Duration> allowedTtl;
    private final Flag<Duration> deniedTtl;

    DelegationFlags(Flags flags) {
        Delegation usual = Delegation.DEFAULT;
        authentication =
                flags.string(
                        "authentication-kubeconfig",
                        "",
                        "Kubeconfig for reviewing clients' tokens; by default --kubeconfig");
        authorization =
                flags.string(
                        "authorization-kubeconfig",
                        "",
                        "Kubeconfig for reviewing clients' access; by default --kubeconfig");
        clientCa =
                flags.string(
                        "client-ca-file",
                        "",
                        "CAs of client certificates; by default those that the API server publishes");
        skipLookup =
                flags.bool(
                        "authentication-skip-lookup",
                        false,
                        "Don't ask the API server for the CAs of client certificates");
        openPaths =
                flags.strings(
                        "authorization-always-allow-paths",
                        usual.openPaths(),
                        "Paths that everybody may read; each may end with *");
        tokenTtl =
                flags.duration(
                        "authentication-token-webhook-cache-ttl",
                        usual.tokenTtl(),
                        "How long reviews of tokens are cached");
        allowedTtl =
                flags.duration(
                        "authorization-webhook-cache-authorized-ttl",
                        usual.allowedTtl(),
                        "How long permissions are cached");
        deniedTtl =
                flags.duration(
                        "authorization-webhook-cache-unauthorized-ttl",
                        usual.deniedTtl(),
                        "How long refusals are cached");
    }

    List<Flag<?>> all() {
        return List.of(
                authentication,
                authorization,
                clientCa,
                skipLookup,
                openPaths,
                tokenTtl,
                allowedTtl,
                deniedTtl);
    }

    Delegation delegation(Log log) throws IOException {
        for (String path : openPaths.get()) {
            if (path.matches(".*\\*.+")) {
                throw new IOException(
                        "only trailing * allowed in " + GoQuote.of(path.replaceFirst("^/", "")));
            }
        }
        return new Delegation(
                load(authentication, log),
                load(authorization, log),
                clientCa.get().isEmpty() ? null : Path.of(clientCa.get()),
                !skipLookup.get(),
                openPaths.get(),
                tokenTtl.get(),
                allowedTtl.get(),
                deniedTtl.get());
    }

    private static @Nullable KubeConfig load(Flag<String> flag, Log log) throws IOException {
        Path file = ComponentFlags.existing(flag.get());
        return file == null ? null : KubeConfig.load(file, log);
    }
}
