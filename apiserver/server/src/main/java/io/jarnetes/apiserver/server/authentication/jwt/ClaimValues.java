package io.jarnetes.apiserver.server.authentication.jwt;

import io.jarnetes.apiserver.cel.types.FieldNames;
import io.jarnetes.apiserver.cel.values.JsonValues;
import java.util.AbstractMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Claims as expressions see them. All numbers are doubles, as in Go's JSON, and a claim such as
 * {@code kubernetes.io} is also found as {@code kubernetes__dot__io}.
 */
final class ClaimValues extends AbstractMap<String, Object> {
    private final Map<String, Object> values = new LinkedHashMap<>();
    private final Map<String, Object> escaped = new HashMap<>();

    ClaimValues(JsonNode claims) {
        claims.forEachEntry((name, claim) -> values.put(name, of(claim)));
        values.forEach((name, value) ->
                FieldNames.escape(name).ifPresent(other -> escaped.put(other, value)));
    }

    private static Object of(JsonNode claim) {
        return switch (claim.getNodeType()) {
            case OBJECT -> new ClaimValues(claim);
            case ARRAY -> claim.valueStream().map(ClaimValues::of).toList();
            case NUMBER -> claim.numberValue().doubleValue();
            default -> JsonValues.of(claim);
        };
    }

    @Override
    public @Nullable Object get(Object name) {
        return escaped.containsKey(name) ? escaped.get(name) : values.get(name);
    }

    @Override
    public boolean containsKey(Object name) {
        return get(name) != null;
    }

    @Override
    public Set<Map.Entry<String, Object>> entrySet() {
        return values.entrySet();
    }
}
