package io.jarnetes.challenges.session;

import io.jarnetes.challenges.format.Page;
import io.jarnetes.cluster.text.CommandName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.node.Code;
import org.commonmark.node.Delimited;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.node.StrongEmphasis;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;

/**
 * Turns Markdown into text for a terminal. Code is never wrapped, so that it can be copied.
 *
 * @param program what the student types for {@code jarnetes}
 */
record PlainMarkdown(CommandName program, int width) {

    private static final int MAX_NESTING = 32;
    private static final Parser INLINE =
            Parser.builder()
                    .enabledBlockTypes(Set.of(Heading.class))
                    .includeSourceSpans(IncludeSourceSpans.BLOCKS_AND_INLINES)
                    .maxInlineNesting(MAX_NESTING)
                    .build();
    private static final Pattern WORD = Pattern.compile("\\G *+(?:`[^`]*+`|[^ ])++");

    String render(String markdown) {
        List<String> out = new ArrayList<>();
        List<String> lines = markdown.strip().lines().toList();
        Map<Integer, Node> blocks = Page.blocks(lines);
        for (int at = 0; at < lines.size(); at++) {
            String line = lines.get(at);
            if (blocks.get(at) instanceof FencedCodeBlock block) {
                List<String> code = Page.code(lines, at, block);
                at += code.size() + 1;
                separate(out);
                out.addAll(indented(code));
                separate(out);
            } else if (line.isBlank()) {
                separate(out);
            } else {
                out.add(wrap(line.replaceFirst("\\S.*", "") + inside(INLINE.parse(line), line)));
            }
        }
        return String.join("\n", out).stripTrailing();
    }

    private static void separate(List<String> out) {
        if (!out.isEmpty() && !out.getLast().isEmpty()) {
            out.add("");
        }
    }

    private List<String> indented(List<String> code) {
        String indent = code.stream().anyMatch(PlainMarkdown::opensText) ? "" : "  ";
        return code.stream()
                .map(line -> line.isEmpty() ? "" : indent + program.inCode(line))
                .toList();
    }

    /** Indenting would change a here-document, or a string that has several lines. */
    private static boolean opensText(String line) {
        String unquoted = line.replaceAll("'[^']*'|\"[^\"]*\"|(^| )#.*", "");
        return Stream.of("<<", "'", "\"").anyMatch(unquoted::contains);
    }

    private String inside(Node parent, String line) {
        return Stream.iterate(parent.getFirstChild(), Objects::nonNull, Node::getNext)
                .map(node -> plain(node, line))
                .collect(Collectors.joining());
    }

    /** Other markup stays as it is written, because a terminal shows it well enough. */
    private String plain(Node node, String line) {
        String written =
                node.getSourceSpans().stream()
                        .map(span ->
                                line.substring(
                                        span.getInputIndex(),
                                        span.getInputIndex() + span.getLength()))
                        .collect(Collectors.joining());
        return switch (node) {
            case Code code -> "`" + program.inCode(code.getLiteral()) + "`";
            case Link link when written.startsWith("[") ->
                    inside(link, line) + " (" + link.getDestination() + ")";
            case StrongEmphasis _ when written.startsWith("**") -> inside(node, line);
            case Delimited marks ->
                    marks.getOpeningDelimiter() + inside(node, line) + marks.getClosingDelimiter();
            case Paragraph _, Heading _ -> inside(node, line);
            default -> written;
        };
    }

    private String wrap(String line) {
        // Chinese may break anywhere, which the terminal does by itself.
        if (line.length() <= width || line.codePoints().anyMatch(Character::isIdeographic)) {
            return line;
        }
        StringBuilder text = new StringBuilder();
        int begin = 0;
        for (String word : WORD.matcher(line).results().map(MatchResult::group).toList()) {
            if (text.length() > begin && text.length() - begin + word.length() > width) {
                begin = text.append('\n').length();
                text.append(word.stripLeading());
            } else {
                text.append(word);
            }
        }
        return text.toString();
    }
}
