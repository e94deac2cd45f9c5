package io.jarnetes.pki;

import io.jarnetes.text.SavedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;

/**
 * A kubeconfig with everything embedded, as {@code kubectl config} writes it: cluster {@code
 * kubernetes-the-hard-way}, context {@code jarnetes}, namespace {@code default}.
 */
final class Kubeconfig {

    private static final String CLUSTER_LINE = "\n    cluster: kubernetes-the-hard-way\n";

    private Kubeconfig() {}

    /**
     * @param namespace kubectl assumes {@code default} if there is none, but Fabric8's client has
     *     no namespace then
     */
    record Context(String name, String namespace) {

        /** The context of new files. */
        static final Context USUAL = new Context("jarnetes", "default");

        /** The context to keep when a file is rewritten, because people's commands rely on it. */
        static Context of(Path file) {
            if (!Files.exists(file)) {
                return USUAL;
            }
            return new Context(
                    setting(file, "current-context").orElse(USUAL.name),
                    setting(file, "namespace").orElse(USUAL.namespace));
        }
    }

    static String server(Path file) {
        return setting(file, "server")
                .orElseThrow(() -> new PkiException(file + " has no line \"server: URL\""));
    }

    /**
     * Sets the namespace in the contexts of our cluster that have none. It only inserts lines,
     * because people add their own users and contexts to the file.
     */
    static void addNamespace(Path file) {
        String text = read(file);
        String namespace = "    namespace: " + Context.USUAL.namespace + "\n";
        String completed =
                text.replace(CLUSTER_LINE + "    user: ", CLUSTER_LINE + namespace + "    user: ");
        if (!completed.equals(text)) {
            PemFiles.write(file, completed, true);
        }
    }

    private static Optional<String> setting(Path file, String key) {
        return read(file)
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith(key + ": "))
                .map(line -> line.substring(key.length() + 2))
                .findFirst();
    }

    static String read(Path file) {
        try {
            return SavedText.read(file);
        } catch (IOException e) {
            throw new PkiException(file + " can't be read", e);
        }
    }

    static String text(
            Context context,
            String server,
            String user,
            String authority,
            String certificate,
            String key) {
        return withoutCredentials(context, server, user, authority)
                + "    client-certificate-data: %s\n    client-key-data: %s\n"
                        .formatted(base64(certificate), base64(key));
    }

    static String withToken(
            Context context, String server, String user, String authority, String token) {
        return withoutCredentials(context, server, user, authority)
                + "    token: \"%s\"\n".formatted(token);
    }

    private static String withoutCredentials(
            Context context, String server, String user, String authority) {
        return """
        apiVersion: v1
        clusters:
        - cluster:
            certificate-authority-data: %s
            server: %s
          name: kubernetes-the-hard-way
        contexts:
        - context:
            cluster: kubernetes-the-hard-way
            namespace: %s
            user: %s
          name: %s
        current-context: %s
        kind: Config
        preferences: {}
        users:
        - name: %s
          user:
        """
                .formatted(
                        base64(authority),
                        server,
                        context.namespace(),
                        user,
                        context.name(),
                        context.name(),
                        user);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII));
    }
}
