package io.jarnetes.pki;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A kubeconfig file. People add their own clusters, users and contexts to it, so only our cluster
 * and our user are ever changed.
 */
final class Kubeconfig {

    static final String SERVER = "server";
    static final String AUTHORITY = "certificate-authority";
    static final String CERTIFICATE = "client-certificate";
    static final String KEY = "client-key";

    private static final String DATA = "-data";
    private static final String CLUSTER = "kubernetes-the-hard-way";
    private static final String CONTEXT = "jarnetes";

    /**
     * The layout of {@code kubectl config}. kubectl assumes the namespace {@code default} if there
     * is none, but Fabric8's client doesn't.
     */
    private static final String LAYOUT =
            """
            apiVersion: v1
            clusters:
            - cluster:
                certificate-authority-data: %s
                server: %s
              name: kubernetes-the-hard-way
            contexts:
            - context:
                cluster: kubernetes-the-hard-way
                namespace: default
                user: %s
              name: jarnetes
            current-context: jarnetes
            kind: Config
            preferences: {}
            users:
            - name: %s
              user:
            """;

    /** Matches an unedited file, so that a normal start doesn't have to load a YAML parser. */
    private static final Pattern UNEDITED =
            Pattern.compile(
                    Pattern.quote(
                                    LAYOUT
                                            + "    client-certificate-data: %s\n    client-key-data: %s\n")
                            .replace("%s", "\\E([^ \\n\\r\"']+)\\Q"));

    private final Path file;
    private final String text;
    private final boolean edited;
    private final KubeconfigEntries entries;

    /**
     * What our entries should hold.
     *
     * @param authority in PEM
     * @param login the user's fields: {@code token}, or {@link #CERTIFICATE} and {@link #KEY} in
     *     PEM
     */
    record Content(String server, String authority, String user, Map<String, String> login) {}

    private record Field(String kind, String entry, String name, String value) {}

    /**
     * @throws PkiException if the file can't be read, or isn't a kubeconfig
     */
    Kubeconfig(Path file) {
        this.file = file;
        this.text = PemFiles.text(file);
        Matcher parts = UNEDITED.matcher(text);
        this.edited = !parts.matches();
        this.entries = edited ? new KubeconfigYaml(file, text).entries() : entries(parts);
    }

    private static KubeconfigEntries entries(Matcher parts) {
        return new KubeconfigEntries(
                Map.of(CLUSTER, Map.of(AUTHORITY + DATA, parts.group(1), SERVER, parts.group(2))),
                Map.of(
                        parts.group(4),
                        Map.of(CERTIFICATE + DATA, parts.group(5), KEY + DATA, parts.group(6))),
                Map.of(CONTEXT, Map.of("cluster", CLUSTER, "user", parts.group(3))),
                CONTEXT);
    }

    KubeconfigEntries entries() {
        return entries;
    }

    boolean isEdited() {
        return edited;
    }

    /** The name of our cluster. A renamed entry is recognized by its CA. */
    String ourCluster(String authority) {
        return ours(entries.clusters(), CLUSTER, AUTHORITY, authority);
    }

    /** The name of our user. A renamed entry is recognized by its certificate. */
    String ourUser(String usual, String certificate) {
        return ours(entries.users(), usual, CERTIFICATE, certificate);
    }

    private String ours(
            Map<String, Map<String, String>> all, String usual, String field, String pem) {
        if (all.containsKey(usual)) {
            return usual;
        }
        return all.entrySet().stream()
                .filter(entry ->
                        CertificateRules.sameHolder(pemOrEmpty(entry.getValue(), field), pem))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(usual);
    }

    /** The server of our cluster; empty if it has none. */
    String server(String authority) {
        return entries.cluster(ourCluster(authority)).getOrDefault(SERVER, "");
    }

    /** A certificate or key that an entry embeds or names; empty if it has none. */
    String pem(Map<String, String> entry, String field) {
        String data = entry.getOrDefault(field + DATA, "").replace("\n", "");
        String path = entry.getOrDefault(field, "");
        if (!data.isEmpty() && !path.isEmpty()) {
            throw new PkiException(file + " has both " + field + " and " + field + DATA);
        }
        try {
            return path.isEmpty()
                    ? new String(Base64.getDecoder().decode(data), StandardCharsets.UTF_8)
                    : PemFiles.text(file.resolveSibling(path));
        } catch (IllegalArgumentException | PkiException e) {
            throw new PkiException("the " + field + " of " + file + " can't be read", e);
        }
    }

    private String pemOrEmpty(Map<String, String> entry, String field) {
        return PkiException.attempt(() -> pem(entry, field)).orElse("");
    }

    static boolean skipsVerification(Map<String, String> cluster) {
        return "true".equals(cluster.get("insecure-skip-tls-verify"));
    }

    void setServer(String authority, String server) {
        set(List.of(new Field("cluster", ourCluster(authority), SERVER, server)), "");
    }

    /**
     * Creates the file, or updates our entries in it. A file that isn't a kubeconfig is backed up
     * and replaced.
     *
     * @param select whether our entries must be the current context, as a component needs it
     */
    static void write(Path file, Content content, boolean select) {
        Optional<Kubeconfig> old =
                Files.exists(file)
                        ? PkiException.attempt(() -> new Kubeconfig(file))
                        : Optional.empty();
        if (old.isPresent()
                && (old.get().edited || old.get().entries.users().containsKey(content.user()))) {
            old.get().update(content, select);
            return;
        }
        PemFiles.backUp(file);
        PemFiles.write(file, text(content, CONTEXT), true);
    }

    /** The text of a new kubeconfig, with a context of this name. */
    static String text(Content content, String context) {
        StringBuilder text =
                new StringBuilder(
                        LAYOUT.replace(CONTEXT, context)
                                .formatted(
                                        base64(content.authority()),
                                        content.server(),
                                        content.user(),
                                        content.user()));
        new TreeMap<>(content.login())
                .forEach((field, value) ->
                        text.append("    ")
                                .append(field)
                                .append(
                                        field.equals("token")
                                                ? ": \"" + value + "\""
                                                : DATA + ": " + base64(value))
                                .append('\n'));
        return text.toString();
    }

    private void update(Content content, boolean select) {
        String cluster = ourCluster(content.authority());
        String user = ourUser(content.user(), content.login().getOrDefault(CERTIFICATE, ""));
        List<Field> fields = new ArrayList<>();
        fields.add(new Field("cluster", cluster, SERVER, content.server()));
        if (!skipsVerification(entries.cluster(cluster))) {
            fields.add(
                    new Field("cluster", cluster, AUTHORITY + DATA, base64(content.authority())));
        }
        new TreeMap<>(content.login())
                .forEach((field, value) ->
                        fields.add(
                                field.equals("token")
                                        ? new Field("user", user, field, value)
                                        : new Field("user", user, field + DATA, base64(value))));
        boolean selected =
                entries.current("cluster").equals(cluster) && entries.current("user").equals(user);
        if (select ? selected : entries.hasContextFor(cluster)) {
            set(fields, "");
            return;
        }
        fields.add(new Field("context", CONTEXT, "cluster", cluster));
        fields.add(new Field("context", CONTEXT, "namespace", "default"));
        fields.add(new Field("context", CONTEXT, "user", user));
        set(fields, select || entries.current("cluster").isEmpty() ? CONTEXT : "");
    }

    /**
     * @param context becomes the current one, unless it is empty
     */
    private void set(List<Field> fields, String context) {
        boolean simple =
                !edited
                        && context.isEmpty()
                        && fields.stream().allMatch(field -> text.contains(lineOf(field)));
        String changed = simple ? replaceLines(fields) : edit(fields, context);
        if (!PemFiles.text(file).equals(text)) {
            // Another program, such as kubectl, has changed the file since we read it.
            new Kubeconfig(file).set(fields, context);
        } else if (!changed.equals(text)) {
            PemFiles.write(PemFiles.target(file), changed, true);
        }
    }

    private static String lineOf(Field field) {
        return "\n    " + field.name() + ": ";
    }

    private String replaceLines(List<Field> fields) {
        StringBuilder changed = new StringBuilder(text);
        for (Field field : fields) {
            int from = changed.indexOf(lineOf(field)) + lineOf(field).length();
            changed.replace(from, changed.indexOf("\n", from), field.value());
        }
        return changed.toString();
    }

    private String edit(List<Field> fields, String context) {
        KubeconfigYaml yaml = new KubeconfigYaml(file, text);
        for (Field field : fields) {
            yaml.set(field.kind(), field.entry(), field.name(), field.value());
            if (field.name().endsWith(DATA)) {
                // kubectl refuses an entry that both embeds and names a file.
                yaml.remove(field.kind(), field.entry(), field.name().replace(DATA, ""));
            }
        }
        if (!context.isEmpty()) {
            yaml.useContext(context);
        }
        if (yaml.isRestructured()) {
            PemFiles.backUp(file);
        }
        return yaml.text();
    }

    /** Sets the namespace in our context, which older versions wrote without one. */
    static void addNamespace(Path file, String user) {
        String text = PemFiles.text(file);
        String before = "\n    cluster: " + CLUSTER + "\n";
        String completed = text;
        for (String context : List.of(CONTEXT, "default")) {
            String after = "    user: " + user + "\n  name: " + context + "\n";
            completed =
                    completed.replace(before + after, before + "    namespace: default\n" + after);
        }
        if (!completed.equals(text)) {
            PemFiles.write(PemFiles.target(file), completed, true);
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII));
    }
}
