package io.jarnetes.apiserver.server.registry.core;

import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** ConfigMaps: keys, size, immutability. */
public final class ConfigMaps implements Strategy {

    public static final Declaration KIND =
            Declaration.of("", "configmaps").prefixInUpdates().strategy(_ -> new ConfigMaps());

    /** Upstream gives every ConfigMap an empty {@code data}, so sending one changes nothing. */
    @Override
    public void prepareForUpdate(RequestContext context, ObjectNode map, ObjectNode old) {
        if (map.path("data").isEmpty()) {
            map.remove("data");
        }
    }

    @Override
    public void validate(Field map) {
        long bytes = 0;
        for (String key : map.at("data").value().propertyNames()) {
            Field text = map.at("data").key(key);
            text.invalid(key, NameRules.configMapKey(key));
            if (map.at("binaryData").value().has(key)) {
                text.invalid(key, "duplicate of key present in binaryData");
            }
            bytes += text.bytes();
        }
        bytes += DataRules.encoded(map.at("binaryData"));
        if (bytes > DataRules.MAX_BYTES) {
            map.called("[]").tooLong(DataRules.MAX_BYTES);
        }
    }

    @Override
    public void validateUpdate(Field map, ObjectNode old) {
        DataRules.immutable(map, old, List.of("data", "binaryData"));
        validate(map);
    }
}
