package io.jarnetes.net.kubeconfig;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.base.tls.Tls;
import io.jarnetes.net.Urls;
import io.jarnetes.net.dial.ProxyVariables;
import io.jarnetes.text.GoUrl;
import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A server, and how it is reached and recognized.
 *
 * @param authority signs the server's certificate; unset for the system's CAs
 * @param insecure whether that certificate is not checked at all
 * @param serverName what the certificate must name; empty for the URL's host
 * @param pluginSettings the extension for credential plugins; null for none
 */
record ClusterEntry(
        String server,
        Source authority,
        boolean insecure,
        String serverName,
        @Nullable URI proxy,
        @Nullable JsonNode pluginSettings) {
    ClusterEntry {
        server = server.contains("://") ? server : "http://" + server;
    }

    ClusterEntry(String server, Source authority, boolean insecure) {
        this(server, authority, insecure, "", null, null);
    }

    static ClusterEntry read(Section cluster) throws IOException {
        cluster.refuseIf(cluster.text("server").isEmpty(), "no server found for cluster \"%s\"");
        Source authority = cluster.source("certificate-authority");
        boolean insecure = cluster.flag("insecure-skip-tls-verify");
        cluster.refuseIf(
                insecure && authority.isSet(),
                "specifying a root certificates file with the insecure flag is not allowed");
        JsonNode pluginSettings = null;
        for (JsonNode each : cluster.tree().path("extensions")) {
            if (Section.text(each.path("name")).equals("client.authentication.k8s.io/exec")) {
                pluginSettings = each.get("extension");
            }
        }
        ClusterEntry entry =
                new ClusterEntry(
                        cluster.text("server"),
                        authority,
                        insecure,
                        cluster.text("tls-server-name"),
                        proxy(cluster),
                        pluginSettings);
        cluster.refuseIf(
                !isUrl(entry.server, "https?"),
                "the server of cluster \"%s\" must be an http or https URL");
        return entry.at(GoUrl.uri(entry.server).toString());
    }

    private static @Nullable URI proxy(Section cluster) throws IOException {
        String url = cluster.text("proxy-url");
        if (url.isEmpty()) {
            return null;
        }
        cluster.refuseIf(
                !isUrl(url, "http|socks5"),
                "invalid 'proxy-url' for cluster \"%s\": must be an http or socks5 URL; https is not supported yet");
        return GoUrl.uri(url);
    }

    private static boolean isUrl(String text, String schemes) {
        try {
            return text.matches("(?i)(" + schemes + ")://.+")
                    && !Urls.host(GoUrl.uri(text)).isEmpty();
        } catch (IllegalArgumentException e) {
            // Its message would show a password in the URL.
            return false;
        }
    }

    ClusterEntry at(String url) {
        return new ClusterEntry(url, authority, insecure, serverName, proxy, pluginSettings);
    }

    @Nullable URI proxyFor(URI url) {
        return proxy != null ? proxy : ProxyVariables.ofThisProcess().proxy(url);
    }

    /** Whether no other machine can read what is sent to the server. */
    boolean isConfidential() {
        URI url = URI.create(server);
        return Urls.isHttps(url)
                || (proxyFor(url) == null
                        && Urls.host(url).matches("localhost|::1|127(\\.\\d+){3}"));
    }

    /** Empty if any server is accepted. */
    Optional<List<X509Certificate>> authorities() {
        if (insecure) {
            return Optional.empty();
        }
        return Optional.of(
                authority.isSet()
                        ? Pem.certificates(authority.text(), "the certificate authority")
                        : Tls.systemAuthorities());
    }

    /** What a credential plugin learns with {@code provideClusterInfo}. */
    void describe(ObjectNode info) {
        info.put("server", server);
        if (!serverName.isEmpty()) {
            info.put("tls-server-name", serverName);
        }
        if (insecure) {
            info.put("insecure-skip-tls-verify", true);
        }
        if (authority.isSet()) {
            info.put("certificate-authority-data", authority.text().getBytes(UTF_8));
        }
        if (proxy != null) {
            info.put("proxy-url", proxy.toString());
        }
        info.set("config", pluginSettings == null ? info.nullNode() : pluginSettings);
    }
}
