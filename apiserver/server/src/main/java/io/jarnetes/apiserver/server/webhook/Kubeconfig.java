package io.jarnetes.apiserver.server.webhook;

import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The current context of a kubeconfig file.
 *
 * @param name the name that the server's certificate must have; empty for the URL's host
 * @param authorization the value of that header; empty for none
 */
record Kubeconfig(String server, String name, SocketTls tls, String authorization) {

    /**
     * @throws IOException when a file can't be read
     * @throws IllegalArgumentException with the error in the file
     */
    static Kubeconfig read(Path file) throws IOException {
        JsonNode tree;
        try {
            tree = Yaml.read(Files.readAllBytes(file)).tree();
        } catch (YamlException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
        }
        Reader reader = new Reader(file, tree);
        String current = Trees.text(tree, "current-context");
        if (current.isEmpty()) {
            throw new IllegalArgumentException(file + ": current-context must be set");
        }
        JsonNode context = reader.named("contexts", "context", current);
        JsonNode cluster = reader.named("clusters", "cluster", Trees.text(context, "cluster"));
        String user = Trees.text(context, "user");
        return reader.connection(
                cluster, user.isEmpty() ? Trees.object() : reader.named("users", "user", user));
    }

    private record Reader(Path file, JsonNode tree) {

        private JsonNode named(String list, String field, String name) {
            for (JsonNode each : Trees.items(tree, list)) {
                if (Trees.text(each, "name").equals(name)) {
                    return each.path(field);
                }
            }
            throw new IllegalArgumentException(
                    file + ": " + field + " " + GoQuote.of(name) + " does not exist");
        }

        private Kubeconfig connection(JsonNode cluster, JsonNode user) throws IOException {
            String server = Trees.text(cluster, "server");
            if (!server.matches("https?://.+")) {
                throw new IllegalArgumentException(
                        file
                                + ": the server "
                                + GoQuote.of(server)
                                + " must be an http or https URL");
            }
            String authority = data(cluster, "certificate-authority");
            String certificate = data(user, "client-certificate");
            String key = data(user, "client-key");
            if ((certificate == null) != (key == null)) {
                throw new IllegalArgumentException(
                        file + ": client-certificate and client-key must be given together");
            }
            Tls.Identity identity =
                    certificate == null || key == null
                            ? null
                            : Tls.Identity.parse(
                                    certificate, file.toString(), key, file.toString());
            boolean insecure = Trees.flag(cluster, "insecure-skip-tls-verify");
            List<X509Certificate> authorities =
                    authority == null
                            ? Tls.systemAuthorities()
                            : Pem.certificates(authority, file.toString());
            return new Kubeconfig(
                    server,
                    Trees.text(cluster, "tls-server-name"),
                    new SocketTls(identity, insecure ? null : authorities),
                    authorization(user));
        }

        private String authorization(JsonNode user) throws IOException {
            String token = Trees.text(user, "token");
            String tokenFile = Trees.text(user, "tokenFile");
            if (token.isEmpty() && !tokenFile.isEmpty()) {
                token = Files.readString(file.resolveSibling(tokenFile)).strip();
            }
            if (!token.isEmpty()) {
                return "Bearer " + token;
            }
            String name = Trees.text(user, "username");
            if (name.isEmpty()) {
                return "";
            }
            byte[] pair =
                    (name + ":" + Trees.text(user, "password")).getBytes(StandardCharsets.UTF_8);
            return "Basic " + Base64.getEncoder().encodeToString(pair);
        }

        /** Inline data takes precedence over a file, as in client-go. */
        private @Nullable String data(JsonNode node, String field) throws IOException {
            String inline = Trees.text(node, field + "-data");
            if (!inline.isEmpty()) {
                return new String(
                        Base64.getMimeDecoder().decode(inline), StandardCharsets.US_ASCII);
            }
            String path = Trees.text(node, field);
            return path.isEmpty() ? null : Files.readString(file.resolveSibling(path));
        }
    }
}
