package io.jarnetes.apiserver.server.registry.core;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The data of ConfigMaps and Secrets. */
final class DataRules {

    static final int MAX_BYTES = 1024 * 1024;

    private static final String IMMUTABLE = "field is immutable when `immutable` is set";

    private DataRules() {}

    /**
     * Checks the keys of a map with values in Base64, and returns the size of the decoded values.
     */
    static long encoded(Field data) {
        long bytes = 0;
        for (String key : data.value().propertyNames()) {
            data.key(key).invalid(key, NameRules.configMapKey(key));
            String base64 = data.key(key).text();
            int padding = base64.indexOf('=', Math.max(0, base64.length() - 2));
            bytes += (padding < 0 ? base64.length() : padding) * 3L / 4;
        }
        return bytes;
    }

    /** Checks that these fields stay the same once {@code immutable} is set. */
    static void immutable(Field object, ObjectNode old, List<String> fields) {
        if (!old.path("immutable").asBoolean(false)) {
            return;
        }
        if (!object.at("immutable").flag()) {
            object.at("immutable").forbidden(IMMUTABLE);
        }
        for (String field : fields) {
            // Upstream compares these exactly, so an empty map differs from none.
            if (!object.at(field).value().equals(old.path(field))) {
                object.at(field).forbidden(IMMUTABLE);
            }
        }
    }
}
