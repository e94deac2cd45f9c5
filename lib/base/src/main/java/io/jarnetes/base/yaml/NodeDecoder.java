package io.jarnetes.base.yaml;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decodes nodes as Go's yaml decodes them into a value of no given type: null, Boolean, Long,
 * {@link java.math.BigInteger} (above a long), Double, String, lists, and maps with keys of all
 * these.
 */
final class NodeDecoder {

    /**
     * Up to this many decoded values, 99 % may come from aliases; the share falls to 10 % for very
     * large documents.
     */
    private static final int SMALL_DOCUMENT = 400_000;

    private static final int LARGE_DOCUMENT = 4_000_000;
    private static final double SMALL_SHARE = 0.99;
    private static final double LARGE_SHARE = 0.10;

    /** Go counts only values, so a long text and many aliases of it can stand for gigabytes. */
    private static final int MAX_ALIASED_CHARACTERS = 8 << 20;

    private static final String EXCESSIVE = "document contains excessive aliasing";
    private static final String MERGE = "tag:yaml.org,2002:merge";

    private final Set<YamlNode> open = Collections.newSetFromMap(new IdentityHashMap<>());
    private final List<String> twice = new ArrayList<>();
    private long decoded;
    private long aliased;
    private long aliasedCharacters;
    private int aliases;
    private int depth;
    private boolean lostValue;

    /** Whether a key that occurs twice has had different values. */
    boolean hasLostValue() {
        return lostValue;
    }

    /** What a strict reader would complain about; null for nothing. */
    @Nullable String strictError() {
        return twice.isEmpty() ? null : "yaml: unmarshal errors:\n  " + String.join("\n  ", twice);
    }

    @Nullable Object decode(YamlNode node) throws YamlException {
        count();
        return switch (node) {
            case YamlNode.Scalar scalar -> scalar(scalar);
            case YamlNode.Alias alias -> {
                enter(alias);
                Object value = decode(alias.target());
                leave(alias);
                yield value;
            }
            case YamlNode.Sequence sequence -> {
                deeper();
                List<@Nullable Object> items = new ArrayList<>();
                for (YamlNode item : sequence.items()) {
                    items.add(decode(item));
                }
                depth--;
                yield items;
            }
            case YamlNode.Mapping mapping -> {
                deeper();
                Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
                fill(mapping, map);
                depth--;
                yield map;
            }
        };
    }

    private @Nullable Object scalar(YamlNode.Scalar scalar) throws YamlException {
        aliasedCharacters += aliases > 0 ? scalar.text().length() : 0;
        if (aliasedCharacters > MAX_ALIASED_CHARACTERS) {
            throw YamlException.of(EXCESSIVE);
        }
        return Scalars.value(scalar);
    }

    /** Aliases can make the decoded value deeper than the text. */
    private void deeper() throws YamlException {
        if (++depth > Nesting.MAX_DEPTH) {
            throw YamlException.of("exceeded max depth of " + Nesting.MAX_DEPTH);
        }
    }

    /** A few lines of aliases of aliases can stand for billions of values. */
    private void count() throws YamlException {
        decoded++;
        if (aliases > 0) {
            aliased++;
        }
        if (aliased > 100 && decoded > 1000 && (double) aliased / decoded > allowedShare()) {
            throw YamlException.of(EXCESSIVE);
        }
    }

    private double allowedShare() {
        if (decoded <= SMALL_DOCUMENT) {
            return SMALL_SHARE;
        }
        if (decoded >= LARGE_DOCUMENT) {
            return LARGE_SHARE;
        }
        double way = (double) (decoded - SMALL_DOCUMENT) / (LARGE_DOCUMENT - SMALL_DOCUMENT);
        return SMALL_SHARE - (SMALL_SHARE - LARGE_SHARE) * way;
    }

    private void enter(YamlNode.Alias alias) throws YamlException {
        if (!open.add(alias)) {
            throw YamlException.of("anchor '" + alias.name() + "' value contains itself");
        }
        aliases++;
    }

    private void leave(YamlNode.Alias alias) {
        aliases--;
        open.remove(alias);
    }

    /**
     * Later keys replace earlier ones; the keys that {@code <<} merges also replace those before
     * it.
     */
    private void fill(YamlNode.Mapping mapping, Map<@Nullable Object, @Nullable Object> map)
            throws YamlException {
        List<YamlNode> content = mapping.content();
        for (int i = 0; i < content.size(); i += 2) {
            YamlNode value = content.get(i + 1);
            if (isMerge(content.get(i))) {
                deeper();
                merge(value, map);
                depth--;
                continue;
            }
            Object key = decode(content.get(i));
            if (key instanceof Map || key instanceof List) {
                throw YamlException.of("invalid map key: " + GoSyntax.of(key));
            }
            Object decodedValue = decode(value);
            if (map.containsKey(key)) {
                lostValue |= !Objects.equals(map.get(key), decodedValue);
                twice.add(
                        "line "
                                + (value.line() + 1)
                                + ": key "
                                + GoSyntax.of(key)
                                + " already set in map");
            }
            map.put(key, decodedValue);
        }
    }

    static boolean isMerge(YamlNode key) {
        return key instanceof YamlNode.Scalar scalar
                && scalar.text().equals("<<")
                && (scalar.plain() || scalar.tag().equals(MERGE));
    }

    private void merge(YamlNode value, Map<@Nullable Object, @Nullable Object> map)
            throws YamlException {
        if (value instanceof YamlNode.Sequence sequence) {
            // Of several merged maps the first takes precedence, so it is merged last.
            for (YamlNode item : sequence.items().reversed()) {
                mergeOne(item, map);
            }
        } else {
            mergeOne(value, map);
        }
    }

    private void mergeOne(YamlNode value, Map<@Nullable Object, @Nullable Object> map)
            throws YamlException {
        count();
        if (value instanceof YamlNode.Mapping mapping) {
            fill(mapping, map);
        } else if (value instanceof YamlNode.Alias alias
                && alias.target() instanceof YamlNode.Mapping target) {
            enter(alias);
            count();
            fill(target, map);
            leave(alias);
        } else {
            throw YamlException.of("map merge requires map or sequence of maps as the value");
        }
    }
}
