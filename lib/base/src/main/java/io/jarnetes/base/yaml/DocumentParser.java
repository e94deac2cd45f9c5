package io.jarnetes.base.yaml;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import org.yaml.snakeyaml.parser.ParserImpl;

/** Builds the nodes of documents from SnakeYAML's events. */
final class DocumentParser {

    /** An escape. The group is for half of a surrogate pair, as JSON writes it beyond U+FFFF. */
    private static final Pattern ESCAPE =
            Pattern.compile("(?s)\\\\(?:((?:u|U0000)[dD][89a-fA-F])|.)");

    private static final Pattern ANCHOR = Pattern.compile("[0-9A-Za-z_-]+");

    private final ParserImpl events;
    private final Map<String, YamlNode> anchors = new HashMap<>();
    private int depth;
    private int lastLine;

    private DocumentParser(String text) {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        this.events = new ParserImpl(new TabScanner(text, options));
    }

    /** The first document; null where there is none. */
    static @Nullable YamlNode first(String text) throws YamlException {
        return new DocumentParser(text).next();
    }

    /** All documents. An error has its true line, whereas Go's messages may be off by one. */
    static List<YamlNode> all(String text) throws YamlException {
        DocumentParser parser = new DocumentParser(text);
        List<YamlNode> documents = new ArrayList<>();
        try {
            for (YamlNode node = parser.next(); node != null; node = parser.next()) {
                documents.add(node);
            }
        } catch (YamlException e) {
            throw e.at(parser.lastLine + 1);
        }
        return documents;
    }

    private @Nullable YamlNode next() throws YamlException {
        anchors.clear();
        try {
            if (events.checkEvent(Event.ID.StreamStart)) {
                events.getEvent();
            }
            if (events.getEvent().is(Event.ID.StreamEnd)) {
                return null;
            }
            YamlNode root = node();
            events.getEvent();
            return root;
        } catch (MarkedYAMLException e) {
            // The scanner misses a colon or a closing quote only in a later line.
            boolean unfinished =
                    String.valueOf(e.getContext()).matches(".* a (simple key|quoted scalar)");
            Mark mark = unfinished ? e.getContextMark() : e.getProblemMark();
            lastLine = mark == null ? lastLine : mark.getLine();
            throw YamlException.of(GoProblems.message(e));
        } catch (NumberFormatException e) {
            // SnakeYAML doesn't expect an escape that is cut off, or above 2^31.
            throw YamlException.of("found invalid Unicode character escape code");
        } catch (YAMLException e) {
            throw YamlException.of(String.valueOf(e.getMessage()));
        }
    }

    private YamlNode node() throws YamlException {
        Event event = events.getEvent();
        int line = event.getStartMark() == null ? 0 : event.getStartMark().getLine();
        lastLine = line;
        return switch (event) {
            case AliasEvent alias -> alias(line, alias.getAnchor());
            case ScalarEvent scalar -> anchored(scalar, scalar(line, scalar));
            case SequenceStartEvent start -> {
                List<YamlNode> items = new ArrayList<>();
                YamlNode sequence = anchored(start, new YamlNode.Sequence(line, items));
                fill(items, Event.ID.SequenceEnd);
                yield sequence;
            }
            case MappingStartEvent start -> {
                List<YamlNode> content = new ArrayList<>();
                YamlNode mapping = anchored(start, new YamlNode.Mapping(line, content));
                fill(content, Event.ID.MappingEnd);
                yield mapping;
            }
            default -> throw new IllegalStateException("no node begins with " + event);
        };
    }

    private void fill(List<YamlNode> content, Event.ID end) throws YamlException {
        if (++depth > Nesting.MAX_DEPTH) {
            throw YamlException.of("exceeded max depth of " + Nesting.MAX_DEPTH);
        }
        while (!events.checkEvent(end)) {
            content.add(node());
        }
        events.getEvent();
        depth--;
    }

    private YamlNode anchored(NodeEvent event, YamlNode node) throws YamlException {
        if (event.getAnchor() != null) {
            check(node.line(), event.getAnchor());
            anchors.put(event.getAnchor(), node);
        }
        return node;
    }

    /**
     * Go accepts only letters, digits, dashes and underscores in the names of anchors; SnakeYAML
     * accepts more.
     */
    private static void check(int line, String anchor) throws YamlException {
        if (!ANCHOR.matcher(anchor).matches()) {
            throw YamlException.of(
                    (line == 0 ? "" : "line " + (line + 1) + ": ")
                            + "did not find expected alphabetic or numeric character");
        }
    }

    private YamlNode alias(int line, String name) throws YamlException {
        check(line, name);
        YamlNode target = anchors.get(name);
        if (target == null) {
            throw YamlException.of("unknown anchor '" + name + "' referenced");
        }
        return new YamlNode.Alias(line, name, target);
    }

    /** In the value, two escaped halves look like the character itself, so this reads the text. */
    private static boolean escapesSurrogate(ScalarEvent quoted) {
        if (quoted.getValue().chars().noneMatch(c -> Character.isSurrogate((char) c))) {
            return false;
        }
        int[] text = quoted.getEndMark().getBuffer();
        int closing = quoted.getEndMark().getPointer() - 1;
        // The event begins at its anchor or tag, and a comment may follow those.
        int opening = closing - 1;
        while (text[opening] != '"' || opening > 0 && text[opening - 1] == '\\') {
            opening--;
        }
        return ESCAPE.matcher(new String(text, opening, closing - opening))
                .results()
                .anyMatch(escape -> escape.group(1) != null);
    }

    private YamlNode.Scalar scalar(int line, ScalarEvent event) throws YamlException {
        boolean escapes = event.getScalarStyle() == DumperOptions.ScalarStyle.DOUBLE_QUOTED;
        if (escapes && escapesSurrogate(event)) {
            // YAML writes these characters with \\U, and Go's library accepts nothing else.
            throw YamlException.of("found invalid Unicode character escape code");
        }
        String tag = event.getTag();
        boolean plain = event.getImplicit().canOmitTagInPlainScalar();
        // A lone exclamation mark as the tag makes the value a string.
        boolean text = "!".equals(tag);
        return new YamlNode.Scalar(
                line, tag == null || text ? "" : tag, event.getValue(), plain && !text);
    }
}
