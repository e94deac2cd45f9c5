package io.jarnetes.apiserver.server.registry.core;

import io.jarnetes.apiserver.server.errors.FieldError;
import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.apiserver.server.registry.validation.EmbeddedJson;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.tree.Meta;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import io.jarnetes.text.pem.KeyMatch;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Secrets: keys, sizes, types, immutability. */
public final class Secrets implements Strategy {

    public static final Declaration KIND =
            Declaration.of("", "secrets")
                    .prefixInUpdates()
                    .selectors(FieldLabels.of("type"))
                    .strategy(_ -> new Secrets());

    private static final int MAX_BYTES = 1024 * 1024;

    /** Keys that the data of a type must have. */
    private static final Map<String, List<String>> REQUIRED =
            Map.of(
                    "kubernetes.io/dockercfg", List.of(".dockercfg"),
                    "kubernetes.io/dockerconfigjson", List.of(".dockerconfigjson"),
                    "kubernetes.io/ssh-auth", List.of("ssh-privatekey"),
                    "kubernetes.io/tls", List.of("tls.crt", "tls.key"));

    @Override
    public void prepareForCreate(RequestContext context, ObjectNode secret) {
        foldStringData(secret);
    }

    @Override
    public void prepareForUpdate(RequestContext context, ObjectNode secret, ObjectNode old) {
        foldStringData(secret);
        if (secret.path("type").asString("").isEmpty()) {
            Meta.copyField(old, secret, "type");
        }
    }

    /** Moves {@code stringData}, which is write-only, into {@code data}. */
    private static void foldStringData(ObjectNode secret) {
        JsonNode texts = secret.path("stringData");
        if (!texts.isEmpty()) {
            ObjectNode data = Trees.child(secret, "data");
            for (Map.Entry<String, JsonNode> each : texts.properties()) {
                byte[] bytes = each.getValue().asString("").getBytes(StandardCharsets.UTF_8);
                data.put(each.getKey(), Base64.getEncoder().encodeToString(bytes));
            }
        }
        secret.remove("stringData");
    }

    @Override
    public void validate(Field whole) {
        ObjectNode secret = (ObjectNode) whole.value();
        FieldErrors errors = whole.errors();
        long bytes = 0;
        for (Map.Entry<String, JsonNode> each : secret.path("data").properties()) {
            errors.invalid(
                    "data[" + each.getKey() + "]",
                    each.getKey(),
                    NameRules.configMapKey(each.getKey()));
            bytes += decodedBytes(each.getValue().asString(""));
        }
        if (bytes > MAX_BYTES) {
            errors.add(FieldError.tooLong("data", MAX_BYTES));
        }
        String type = secret.path("type").asString("");
        if (type.equals("kubernetes.io/service-account-token")
                && Meta.annotations(secret)
                        .getOrDefault("kubernetes.io/service-account.name", "")
                        .isEmpty()) {
            errors.required("metadata.annotations[kubernetes.io/service-account.name]", "");
        }
        if (type.equals("kubernetes.io/basic-auth")
                && !secret.path("data").has("username")
                && !secret.path("data").has("password")) {
            errors.required("data[username]", "");
            errors.required("data[password]", "");
        }
        for (String key : REQUIRED.getOrDefault(type, List.of())) {
            boolean empty = secret.path("data").path(key).asString("").isEmpty();
            boolean mayBeEmpty = !type.equals("kubernetes.io/ssh-auth");
            if (mayBeEmpty ? !secret.path("data").has(key) : empty) {
                errors.required("data[" + key + "]", "");
            } else if (key.startsWith(".docker")) {
                json(secret.path("data").path(key), "data[" + key + "]", errors);
            }
        }
    }

    @Override
    public List<String> warnings(ObjectNode secret, @Nullable ObjectNode old) {
        if (!secret.path("type").asString("").equals("kubernetes.io/tls")) {
            return List.of();
        }
        JsonNode data = secret.path("data");
        String complaint = KeyMatch.complaint(text(data, "tls.crt"), text(data, "tls.key"));
        return complaint == null ? List.of() : List.of(complaint);
    }

    private static String text(JsonNode data, String key) {
        byte[] bytes = Base64.getDecoder().decode(data.path(key).asString(""));
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static void json(JsonNode base64, String at, FieldErrors errors) {
        byte[] text = Base64.getDecoder().decode(base64.asString(""));
        errors.invalid(at, "<secret contents redacted>", EmbeddedJson.complaintsAsMap(text));
    }

    /** The number of bytes that a text in Base64 stands for. */
    static long decodedBytes(String base64) {
        int padding = base64.indexOf('=', Math.max(0, base64.length() - 2));
        return (padding < 0 ? base64.length() : padding) * 3L / 4;
    }

    @Override
    public void validateUpdate(Field whole, ObjectNode old) {
        ObjectNode secret = (ObjectNode) whole.value();
        FieldErrors errors = whole.errors();
        if (!secret.path("type").asString("").equals(old.path("type").asString(""))) {
            errors.invalid("type", secret.path("type"), "field is immutable");
        }
        Immutability.check(secret, old, List.of("data"), errors);
        validate(whole);
    }
}
