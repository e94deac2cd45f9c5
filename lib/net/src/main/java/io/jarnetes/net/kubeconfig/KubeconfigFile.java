package io.jarnetes.net.kubeconfig;

import io.jarnetes.base.FieldTypes;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** A kubeconfig with all its clusters, users and contexts. */
public final class KubeconfigFile {
    private static final FieldTypes FIELDS =
            new FieldTypes(
                    """
                    current-context string
                    preferences any
                    extensions any
                    contexts[].name string
                    contexts[].context.cluster string
                    contexts[].context.user string
                    contexts[].context.namespace string
                    contexts[].context.extensions any
                    clusters[].name string
                    clusters[].cluster.server string
                    clusters[].cluster.tls-server-name string
                    clusters[].cluster.insecure-skip-tls-verify bool
                    clusters[].cluster.certificate-authority string
                    clusters[].cluster.certificate-authority-data string
                    clusters[].cluster.proxy-url string
                    clusters[].cluster.disable-compression bool
                    clusters[].cluster.extensions any
                    users[].name string
                    users[].user.client-certificate string
                    users[].user.client-certificate-data string
                    users[].user.client-key string
                    users[].user.client-key-data string
                    users[].user.token string
                    users[].user.tokenFile string
                    users[].user.username string
                    users[].user.password string
                    users[].user.as string
                    users[].user.as-uid string
                    users[].user.as-groups strings
                    users[].user.as-user-extra multimap
                    users[].user.auth-provider any
                    users[].user.extensions any
                    users[].user.exec.apiVersion string
                    users[].user.exec.command string
                    users[].user.exec.args strings
                    users[].user.exec.env[].name string
                    users[].user.exec.env[].value string
                    users[].user.exec.installHint string
                    users[].user.exec.provideClusterInfo bool
                    users[].user.exec.interactiveMode string
                    """);

    private final Section root;
    private final Map<String, Section> contexts;
    private final Map<String, Section> clusters;
    private final Map<String, Section> users;

    private KubeconfigFile(Section root) {
        this.root = root;
        this.contexts = byName(root, "context");
        this.clusters = byName(root, "cluster");
        this.users = byName(root, "user");
    }

    /**
     * @param log is warned of unknown fields
     * @throws IOException if the file can't be read or isn't a kubeconfig
     */
    public static KubeconfigFile read(Path file, Log log) throws IOException {
        try {
            JsonNode tree = Yaml.read(SavedText.readAsUtf8(file)).tree();
            Section root = new Section("", tree, file.toAbsolutePath().resolveSibling(""));
            if (!(tree.isObject() || tree.isNull())
                    || !root.text("kind").matches("|Config")
                    || !root.text("apiVersion").matches("|v1")) {
                throw new IllegalArgumentException("expected kind Config of v1");
            }
            FIELDS.checkLeniently(tree, log.with("file", file));
            return new KubeconfigFile(root);
        } catch (YamlException | IllegalArgumentException e) {
            throw new IOException(
                    "error loading config file \"" + file + "\": " + e.getMessage(), e);
        }
    }

    private static Map<String, Section> byName(Section root, String kind) {
        Map<String, Section> sections = new HashMap<>();
        for (JsonNode each : root.tree().path(kind + "s")) {
            String name = Section.text(each.path("name"));
            if (sections.put(name, new Section(name, each.path(kind), root.folder())) != null) {
                throw new IllegalArgumentException(
                        "duplicate name " + GoQuote.of(name) + " in " + kind + "s");
            }
        }
        return sections;
    }

    public boolean hasUser(String name) {
        return users.containsKey(name);
    }

    /** The user of the current context; empty for none. */
    public String currentUser() {
        return ofContext("user");
    }

    private String ofContext(String field) {
        Section context = contexts.get(root.text("current-context"));
        return context == null ? "" : context.text(field);
    }

    /** A server from elsewhere, with a user of this file; anonymous if there is no such user. */
    public KubeConfig withUser(KubeConfig server, String name) throws IOException {
        return server.as(user(name));
    }

    private UserEntry user(String name) throws IOException {
        Section user = users.get(name);
        return user == null ? UserEntry.ANONYMOUS : UserEntry.read(user);
    }

    /** Without a current context, a cluster and a user without names are used, as in client-go. */
    KubeConfig current() throws IOException {
        require("current-context", root.text("current-context"), contexts, "contexts");
        require("the context's cluster", ofContext("cluster"), clusters, "clusters");
        require("the context's user", currentUser(), users, "users");
        Section cluster = clusters.get(ofContext("cluster"));
        if (cluster == null) {
            throw new IOException("current-context is not set, or names no cluster");
        }
        return new KubeConfig(ClusterEntry.read(cluster), user(currentUser()));
    }

    /** Empty if the file lacks one of the two entries. */
    Optional<KubeConfig> select(String clusterName, String userName) throws IOException {
        Section cluster = clusters.get(clusterName);
        return cluster == null || !hasUser(userName)
                ? Optional.empty()
                : Optional.of(new KubeConfig(ClusterEntry.read(cluster), user(userName)));
    }

    private static void require(
            String reference, String name, Map<String, Section> known, String list)
            throws IOException {
        if (!name.isEmpty() && !known.containsKey(name)) {
            throw new IOException(reference + " " + GoQuote.of(name) + " is not in " + list);
        }
    }
}
