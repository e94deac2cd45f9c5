package io.jarnetes.apiserver.server.registry.core;

import io.jarnetes.apiserver.server.errors.FieldError;
import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** ConfigMaps: keys, size, immutability. */
public final class ConfigMaps implements Strategy {

    public static final Declaration KIND =
            Declaration.of("", "configmaps").prefixInUpdates().strategy(_ -> new ConfigMaps());

    private static final int MAX_BYTES = 1024 * 1024;

    @Override
    public void validate(Field whole) {
        ObjectNode map = (ObjectNode) whole.value();
        FieldErrors errors = whole.errors();
        long bytes = 0;
        for (Map.Entry<String, JsonNode> each : map.path("data").properties()) {
            String key = each.getKey();
            errors.invalid("data[" + key + "]", key, NameRules.configMapKey(key));
            if (map.path("binaryData").has(key)) {
                errors.invalid("data[" + key + "]", key, "duplicate of key present in binaryData");
            }
            bytes += each.getValue().asString("").getBytes(StandardCharsets.UTF_8).length;
        }
        for (Map.Entry<String, JsonNode> each : map.path("binaryData").properties()) {
            String key = each.getKey();
            errors.invalid("binaryData[" + key + "]", key, NameRules.configMapKey(key));
            bytes += Secrets.decodedBytes(each.getValue().asString(""));
        }
        if (bytes > MAX_BYTES) {
            errors.add(FieldError.tooLong("[]", MAX_BYTES));
        }
    }

    /** Upstream gives every ConfigMap an empty {@code data}, so sending one changes nothing. */
    @Override
    public void prepareForUpdate(RequestContext context, ObjectNode map, ObjectNode old) {
        if (map.path("data").isEmpty()) {
            map.remove("data");
        }
    }

    @Override
    public void validateUpdate(Field whole, ObjectNode old) {
        ObjectNode map = (ObjectNode) whole.value();
        FieldErrors errors = whole.errors();
        Immutability.check(map, old, List.of("data", "binaryData"), errors);
        MetaValidation.validateAgain(map, errors);
        validate(whole);
    }
}
