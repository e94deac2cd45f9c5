package io.jarnetes.apiserver.server.reviews;

import io.jarnetes.base.tls.Tls;
import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The credentials for calls to webhooks: the users of a kubeconfig, whose names say for which
 * servers they are, such as {@code hook.default.svc:443}, {@code *.default.svc}, or {@code *} for
 * all others.
 */
public final class HookCredentials {

    /** No credentials for any webhook. */
    public static final HookCredentials NONE = new HookCredentials(Map.of(), Path.of(""), "");

    private static final Login ANONYMOUS = new Login(null, "");

    private final Map<String, JsonNode> users;
    private final Path folder;
    private final String usual;

    /**
     * @param identity the client certificate, null for none
     * @param authorization the header's value, empty for none
     */
    record Login(Tls.@Nullable Identity identity, String authorization) {}

    private HookCredentials(Map<String, JsonNode> users, Path folder, String usual) {
        this.users = users;
        this.folder = folder;
        this.usual = usual;
    }

    /**
     * Reads a kubeconfig.
     *
     * @throws IOException when it can't be read
     */
    public static HookCredentials read(Path file) throws IOException {
        JsonNode config;
        try {
            config = Yaml.read(Files.readAllBytes(file)).tree();
        } catch (YamlException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
        Map<String, JsonNode> users = new HashMap<>();
        for (JsonNode each : Trees.items(config, "users")) {
            users.put(Trees.text(each, "name"), each.path("user"));
        }
        String current = Trees.text(config, "current-context");
        String usual = "";
        for (JsonNode each : Trees.items(config, "contexts")) {
            if (Trees.text(each, "name").equals(current)) {
                usual = Trees.text(each, "context", "user");
            }
        }
        Path folder = file.toAbsolutePath().getParent();
        return new HookCredentials(users, folder == null ? Path.of("/") : folder, usual);
    }

    /**
     * The credentials for a server.
     *
     * @throws IOException when a file that they refer to can't be read
     */
    Login of(String host, int port) throws IOException {
        JsonNode user = find(host + ":" + port);
        if (user == null && port == HookClients.HTTPS) {
            user = find(host);
        }
        if (user == null) {
            user = users.get("*");
        }
        if (user == null) {
            user = users.get(usual);
        }
        return user == null ? ANONYMOUS : login(user);
    }

    /** Finds a user by the whole name, then with a star for the first parts of the name. */
    private @Nullable JsonNode find(String target) {
        JsonNode exact = users.get(target);
        for (int dot = target.indexOf('.'); exact == null && dot >= 0; ) {
            exact = users.get("*" + target.substring(dot));
            dot = target.indexOf('.', dot + 1);
        }
        return exact;
    }

    private Login login(JsonNode user) throws IOException {
        String certificate = text(user, "client-certificate");
        String key = text(user, "client-key");
        Tls.Identity identity =
                certificate.isEmpty()
                        ? null
                        : Tls.Identity.parse(certificate, "client-certificate", key, "client-key");
        String token = Trees.text(user, "token");
        if (token.isEmpty() && !Trees.text(user, "tokenFile").isEmpty()) {
            token = Pem.read(folder.resolve(Trees.text(user, "tokenFile"))).strip();
        }
        if (!token.isEmpty()) {
            return new Login(identity, "Bearer " + token);
        }
        String name = Trees.text(user, "username");
        if (name.isEmpty()) {
            return new Login(identity, "");
        }
        String pair = name + ":" + Trees.text(user, "password");
        return new Login(
                identity,
                "Basic "
                        + Base64.getEncoder()
                                .encodeToString(pair.getBytes(StandardCharsets.UTF_8)));
    }

    /** Inline data takes precedence over a file, as in client-go. */
    private String text(JsonNode user, String field) throws IOException {
        String inline = Trees.text(user, field + "-data");
        if (!inline.isEmpty()) {
            return new String(Base64.getMimeDecoder().decode(inline), StandardCharsets.UTF_8);
        }
        String file = Trees.text(user, field);
        return file.isEmpty() ? "" : Files.readString(folder.resolve(file));
    }
}
