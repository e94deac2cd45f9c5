package io.jarnetes.apiserver.server.registry.core;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.apiserver.server.registry.validation.EmbeddedJson;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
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

    private static final String ACCOUNT_NAME = "kubernetes.io/service-account.name";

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
    public void validate(Field secret) {
        Field data = secret.at("data");
        if (DataRules.encoded(data) > DataRules.MAX_BYTES) {
            data.tooLong(DataRules.MAX_BYTES);
        }
        switch (secret.at("type").text()) {
            case "kubernetes.io/service-account-token" ->
                    secret.at("metadata").at("annotations").key(ACCOUNT_NAME).needed();
            case "kubernetes.io/dockercfg" -> json(data.key(".dockercfg"));
            case "kubernetes.io/dockerconfigjson" -> json(data.key(".dockerconfigjson"));
            case "kubernetes.io/basic-auth" -> {
                if (!data.value().has("username") && !data.value().has("password")) {
                    data.key("username").required("");
                    data.key("password").required("");
                }
            }
            case "kubernetes.io/ssh-auth" -> data.key("ssh-privatekey").needed();
            case "kubernetes.io/tls" -> {
                present(data.key("tls.crt"));
                present(data.key("tls.key"));
            }
            default -> {}
        }
    }

    /** Requires a key, whose value may be empty. */
    private static boolean present(Field value) {
        if (value.value().isMissingNode()) {
            value.required("");
            return false;
        }
        return true;
    }

    private static void json(Field base64) {
        if (present(base64)) {
            byte[] text = Base64.getDecoder().decode(base64.text());
            base64.invalid("<secret contents redacted>", EmbeddedJson.complaintsAsMap(text));
        }
    }

    @Override
    public void validateUpdate(Field secret, ObjectNode old) {
        secret.at("type").unchanged(old.path("type"));
        DataRules.immutable(secret, old, List.of("data"));
        validate(secret);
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
}
