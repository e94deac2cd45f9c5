package io.jarnetes.apiserver.schema.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.text.GoFloat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;
import org.yaml.snakeyaml.resolver.Resolver;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Objects as YAML, quoted and folded as sigs.k8s.io/yaml does; {@link Yaml} reads it. */
final class YamlWriter {

    /** Where lines are folded. */
    private static final int WIDTH = 80;

    private YamlWriter() {}

    static byte[] write(ObjectNode object) {
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setIndent(2);
        options.setIndicatorIndent(0);
        options.setSplitLines(true);
        options.setWidth(WIDTH);
        Representer representer = new GoStrings(options);
        return new org.yaml.snakeyaml.Yaml(
                        new SafeConstructor(new LoaderOptions()),
                        representer,
                        options,
                        new LoaderOptions(),
                        new KubernetesResolver())
                .dump(plain(object))
                .getBytes(UTF_8);
    }

    private static @Nullable Object plain(JsonNode node) {
        return switch (node.getNodeType()) {
            case OBJECT -> {
                Map<String, @Nullable Object> sorted = new TreeMap<>();
                node.properties().forEach(e -> sorted.put(e.getKey(), plain(e.getValue())));
                yield new LinkedHashMap<>(sorted);
            }
            case ARRAY -> {
                List<@Nullable Object> items = new ArrayList<>();
                node.forEach(item -> items.add(plain(item)));
                yield items;
            }
            case STRING -> node.stringValue();
            case BOOLEAN -> node.booleanValue();
            // Upstream writes JSON, and reads that as YAML.
            case NUMBER -> node.isLong() ? node.longValue() : Yaml.meaningOf(GoJson.number(node));
            default -> null;
        };
    }

    /**
     * Quotes as Go's writer does: double quotes around text that would be read back as another
     * type, a block for text of several lines.
     */
    private static final class GoStrings extends Representer {
        /**
         * The merge key, dates and sexagesimal numbers: other readers of YAML 1.1 would not read
         * such text as a string.
         */
        private static final Pattern OTHER_READERS =
                Pattern.compile(
                        "<<|\\d{4}-\\d\\d?-\\d\\d?(?:[Tt ].*)?"
                                + "|[-+]?\\d[\\d_]*(?::[0-5]?\\d)++(?:\\.\\d*)?");

        private final Resolver resolver = new KubernetesResolver();

        GoStrings(DumperOptions options) {
            super(options);
            representers.put(String.class, data -> string((String) data));
            representers.put(Double.class, data -> real(GoFloat.of((Double) data)));
        }

        private Node real(String text) {
            return representScalar(resolver.resolve(NodeId.scalar, text, true), text);
        }

        private Node string(String text) {
            if (text.indexOf('\n') >= 0) {
                return representScalar(Tag.STR, text, DumperOptions.ScalarStyle.LITERAL);
            }
            if (text.indexOf('\u2028') >= 0 || text.indexOf('\u2029') >= 0) {
                // These end a line too, so a colon before one of them would make a key.
                return representScalar(Tag.STR, text, DumperOptions.ScalarStyle.SINGLE_QUOTED);
            }
            boolean plain =
                    resolver.resolve(NodeId.scalar, text, true).equals(Tag.STR)
                            && !OTHER_READERS.matcher(text).matches();
            return representScalar(
                    Tag.STR,
                    text,
                    plain
                            ? DumperOptions.ScalarStyle.PLAIN
                            : DumperOptions.ScalarStyle.DOUBLE_QUOTED);
        }
    }

    /** Decides which texts need quotes: those that our own reader would take for other types. */
    private static final class KubernetesResolver extends Resolver {

        @Override
        public Tag resolve(NodeId kind, @Nullable String value, boolean implicit) {
            if (kind != NodeId.scalar || !implicit || value == null) {
                return super.resolve(kind, value, implicit);
            }
            return switch (Yaml.meaningOf(value)) {
                case null -> Tag.NULL;
                case Boolean flag -> Tag.BOOL;
                case Double real -> Tag.FLOAT;
                case String text -> Tag.STR;
                default -> Tag.INT;
            };
        }
    }
}
