package io.jarnetes.kubeclient;

import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import io.jarnetes.text.pem.Pem;
import io.jarnetes.text.pem.TlsException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The address of the apiserver and our credentials. Certificates and keys are PEM text.
 *
 * @param server base URL, {@code https://127.0.0.1:6443}, without a slash at the end
 * @param certificateAuthority the authority that signs the server's certificate; null for those
 *     that the JDK trusts
 * @param clientCertificate our certificate, with its chain; null for none
 * @param clientKey the certificate's key; PKCS#8, PKCS#1 or SEC 1
 * @param token a bearer token; null for none
 * @param insecure whether the server's certificate is not checked at all
 * @param files where these came from, for clients that follow changes as client-go does
 */
public record KubeConfig(
        String server,
        @Nullable String certificateAuthority,
        @Nullable String clientCertificate,
        @Nullable String clientKey,
        @Nullable String token,
        boolean insecure,
        Sources files) {

    /** Files that a kubeconfig names; null for what is inline or missing. */
    public record Sources(
            @Nullable Path certificateAuthority,
            @Nullable Path clientCertificate,
            @Nullable Path clientKey,
            @Nullable Path token) {

        static final Sources NONE = new Sources(null, null, null, null);

        /** The files whose change requires a new connection. */
        List<Path> ofConnection() {
            List<Path> files = new ArrayList<>();
            for (Path file : Arrays.asList(certificateAuthority, clientCertificate, clientKey)) {
                if (file != null) {
                    files.add(file);
                }
            }
            return files;
        }
    }

    public KubeConfig {
        while (server.endsWith("/")) {
            server = server.substring(0, server.length() - 1);
        }
    }

    /** A configuration that comes from no files. */
    public KubeConfig(
            String server,
            @Nullable String certificateAuthority,
            @Nullable String clientCertificate,
            @Nullable String clientKey,
            @Nullable String token,
            boolean insecure) {
        this(
                server,
                certificateAuthority,
                clientCertificate,
                clientKey,
                token,
                insecure,
                Sources.NONE);
    }

    /**
     * The same configuration with the present content of its files.
     *
     * @throws io.jarnetes.text.pem.TlsException when one can't be read
     */
    KubeConfig readAgain() {
        return new KubeConfig(
                server,
                newest(files.certificateAuthority, certificateAuthority),
                newest(files.clientCertificate, clientCertificate),
                newest(files.clientKey, clientKey),
                files.token == null ? token : Pem.read(files.token).strip(),
                insecure,
                files);
    }

    private static @Nullable String newest(@Nullable Path file, @Nullable String known) {
        return file == null ? known : Pem.read(file);
    }

    /** Credentials in form of a client certificate from the cluster's own CA. */
    public static KubeConfig certificate(
            String server, String certificateAuthority, String certificate, String key) {
        return new KubeConfig(server, certificateAuthority, certificate, key, null, false);
    }

    /** The same server, without credentials. */
    public KubeConfig anonymous() {
        return new KubeConfig(
                server,
                certificateAuthority,
                null,
                null,
                null,
                insecure,
                new Sources(files.certificateAuthority, null, null, null));
    }

    /** The same credentials at another address ({@code --master}). */
    public KubeConfig withServer(String url) {
        return new KubeConfig(
                url, certificateAuthority, clientCertificate, clientKey, token, insecure, files);
    }

    /**
     * Reads the current context of a kubeconfig file.
     *
     * @throws IOException if a file can't be read or the text isn't a kubeconfig
     */
    public static KubeConfig load(Path file) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        return parse(
                Yaml.text(Files.readAllBytes(file)),
                folder == null ? Path.of("/") : folder,
                file.toString());
    }

    /**
     * @param folder the folder for relative file names
     * @param name the name of the text in errors
     * @throws IOException if a file can't be read or the text isn't a kubeconfig
     */
    public static KubeConfig parse(String text, Path folder, String name) throws IOException {
        Object root;
        try {
            root = Yaml.values(text);
        } catch (YamlException e) {
            throw new IOException(name + ": not YAML: " + e.getMessage(), e);
        }
        Map<?, ?> config = map(root);
        String current = text(config, "current-context");
        Map<?, ?> context = named(config, "contexts", "context", current, name);
        Map<?, ?> cluster = named(config, "clusters", "cluster", text(context, "cluster"), name);
        String userName = text(context, "user");
        Map<?, ?> user =
                userName == null ? Map.of() : named(config, "users", "user", userName, name);
        String server = text(cluster, "server");
        if (server == null) {
            throw new IOException(
                    name + ": the cluster of context \"" + current + "\" has no server");
        }
        Sources files =
                new Sources(
                        file(cluster, "certificate-authority", folder),
                        file(user, "client-certificate", folder),
                        file(user, "client-key", folder),
                        file(user, "tokenFile", folder));
        KubeConfig inline =
                new KubeConfig(
                        server,
                        data(cluster, "certificate-authority"),
                        data(user, "client-certificate"),
                        data(user, "client-key"),
                        text(user, "token"),
                        Boolean.TRUE.equals(cluster.get("insecure-skip-tls-verify")),
                        files);
        try {
            return inline.readAgain();
        } catch (TlsException e) {
            throw new IOException(name + ": " + e.getMessage(), e);
        }
    }

    private static Map<?, ?> named(
            Map<?, ?> config, String list, String field, @Nullable String wanted, String file)
            throws IOException {
        if (config.get(list) instanceof List<?> entries) {
            for (Object entry : entries) {
                if (wanted != null && wanted.equals(text(map(entry), "name"))) {
                    return map(map(entry).get(field));
                }
            }
        }
        String reference = list.equals("contexts") ? "current-context" : "the context's " + field;
        throw new IOException(
                file
                        + ": "
                        + reference
                        + (wanted == null
                                ? " is not set"
                                : " \"" + wanted + "\" is not in " + list));
    }

    private static Map<?, ?> map(@Nullable Object value) {
        return value instanceof Map<?, ?> map ? map : Map.of();
    }

    private static @Nullable String text(Map<?, ?> map, String key) {
        Object value = map.get(key);
        return value == null || value.toString().isEmpty() ? null : value.toString();
    }

    /** Inline data takes precedence over a file name, as in client-go. */
    private static @Nullable Path file(Map<?, ?> map, String key, Path folder) {
        String file = text(map, key);
        return file == null || text(map, key + "-data") != null ? null : folder.resolve(file);
    }

    private static @Nullable String data(Map<?, ?> map, String key) throws IOException {
        String inline = text(map, key + "-data");
        if (inline == null) {
            return null;
        }
        try {
            return new String(Base64.getMimeDecoder().decode(inline), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new IOException(key + "-data is not base64: " + e.getMessage(), e);
        }
    }
}
