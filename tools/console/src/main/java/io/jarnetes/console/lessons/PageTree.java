package io.jarnetes.console.lessons;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableBody;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TableHead;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.BlockQuote;
import org.commonmark.node.BulletList;
import org.commonmark.node.Code;
import org.commonmark.node.Emphasis;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Link;
import org.commonmark.node.ListItem;
import org.commonmark.node.Node;
import org.commonmark.node.OrderedList;
import org.commonmark.node.Paragraph;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.StrongEmphasis;
import org.commonmark.node.Text;
import org.commonmark.node.ThematicBreak;
import org.commonmark.parser.Parser;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Turns the Markdown of a lesson or another text into the tree that the page shows. */
public final class PageTree {
    private static final Pattern DETAILS = Pattern.compile("<details>\\s*<summary>(.*)</summary>");
    private static final Pattern LESSON =
            Pattern.compile(
                    "(\\.\\./|zh-TW/)?("
                            + LessonFiles.INTRODUCTION
                            + "|"
                            + LessonFiles.ID
                            + ")\\.md(?:#(.*))?");

    /** Deeper markup stays text, because the JSON writer and the page recurse. */
    private static final int MAX_NESTING = 32;

    private static final int MAX_TABLE_CELLS = 10_000;

    private static final Parser PARSER =
            Parser.builder()
                    .extensions(
                            List.of(TablesExtension.builder().maxCells(MAX_TABLE_CELLS).build()))
                    .maxOpenBlockParsers(MAX_NESTING)
                    .maxInlineNesting(MAX_NESTING)
                    .build();

    private final Language language;
    private final List<Check> checks;
    private final boolean isLesson;

    PageTree(Language language, List<Check> checks) {
        this(language, checks, true);
    }

    private PageTree(Language language, List<Check> checks, boolean isLesson) {
        this.language = language;
        this.checks = checks;
        this.isLesson = isLesson;
    }

    /** For a text that anybody may have written. All of its HTML is shown as text. */
    public static ArrayNode ofForeign(String markdown) {
        PageTree tree = new PageTree(Language.ENGLISH, List.of(), false);
        try {
            return tree.of(markdown);
        } catch (IllegalArgumentException e) {
            // The parser refuses a table with too many cells.
            ArrayNode body = JsonNodeFactory.instance.arrayNode();
            tree.block("", markdown, body);
            return body;
        }
    }

    /** Everything but a lesson's title. */
    ArrayNode of(String markdown) {
        ArrayNode body = JsonNodeFactory.instance.arrayNode();
        children(PARSER.parse(markdown), body);
        return body;
    }

    /**
     * The two HTML elements that lessons use begin and end in separate nodes. Other HTML is text.
     */
    private void children(Node parent, ArrayNode outer) {
        ArrayNode into = outer;
        for (Node node = parent.getFirstChild(); node != null; node = node.getNext()) {
            String html =
                    switch (node) {
                        case HtmlBlock block when isLesson -> block.getLiteral().strip();
                        case HtmlInline inline when isLesson -> inline.getLiteral();
                        default -> "";
                    };
            Matcher details = DETAILS.matcher(html);
            if (details.matches()) {
                into = element("details", outer);
                element("summary", into).add(details.group(1));
                continue;
            }
            switch (html) {
                case "" -> add(node, into);
                case "<code>" -> into = element("code", outer);
                case "</code>", "</details>" -> into = outer;
                default -> into.add(html);
            }
        }
    }

    private void add(Node node, ArrayNode into) {
        switch (node) {
            case Heading title when isLesson && title.getLevel() == 1 -> {}
            case HtmlBlock html -> block("", html.getLiteral(), into);
            case HtmlInline html -> into.add(html.getLiteral());
            case OrderedList list -> children(list, numbered(list, into));
            case Text text -> into.add(text.getLiteral());
            case SoftLineBreak _ -> into.add("\n");
            case Code code -> element("code", into).add(code.getLiteral());
            case FencedCodeBlock block -> block(block.getInfo(), block.getLiteral(), into);
            case IndentedCodeBlock block -> block("", block.getLiteral(), into);
            case Link link -> children(link, link(link.getDestination(), into));
            default -> children(node, tag(node) instanceof String tag ? element(tag, into) : into);
        }
    }

    private static @Nullable String tag(Node node) {
        return switch (node) {
            case Heading heading -> "h" + Math.clamp(heading.getLevel(), 2, 4);
            case Paragraph _ -> "p";
            case BulletList _ -> "ul";
            case ListItem _ -> "li";
            case StrongEmphasis _ -> "strong";
            case Emphasis _ -> "em";
            case BlockQuote _ -> "blockquote";
            case ThematicBreak _ -> "hr";
            case HardLineBreak _ -> "br";
            case TableBlock _ -> "table";
            case TableHead _ -> "thead";
            case TableBody _ -> "tbody";
            case TableRow _ -> "tr";
            case TableCell cell -> cell.isHeader() ? "th" : "td";
            default -> null;
        };
    }

    private static ArrayNode numbered(OrderedList list, ArrayNode into) {
        return into.addObject()
                .put("tag", "ol")
                .put("start", list.getMarkerStartNumber())
                .putArray("children");
    }

    private static ArrayNode element(String tag, ArrayNode into) {
        return into.addObject().put("tag", tag).putArray("children");
    }

    /**
     * Other files of the repository aren't in the jar, so only the text of a link to them stays.
     */
    private ArrayNode link(String target, ArrayNode into) {
        if (target.startsWith("https://") || target.startsWith("http://")) {
            return into.addObject().put("tag", "a").put("href", target).putArray("children");
        }
        Matcher lesson = LESSON.matcher(target);
        if (!isLesson || !lesson.matches()) {
            return into;
        }
        Language other = language == Language.ENGLISH ? Language.CHINESE : Language.ENGLISH;
        ObjectNode link =
                into.addObject()
                        .put("tag", "a")
                        .put("lesson", lesson.group(2))
                        .put("lang", lesson.group(1) == null ? language.tag : other.tag);
        if (lesson.group(3) != null) {
            link.put("section", lesson.group(3));
        }
        return link.putArray("children");
    }

    private void block(String info, String text, ArrayNode into) {
        ObjectNode block =
                into.addObject()
                        .put("tag", "block")
                        .put("info", info)
                        .put("text", text.stripTrailing())
                        .putNull("check");
        ArrayNode commands = block.putArray("commands");
        if (!info.startsWith("console") || !text.startsWith("$ ")) {
            return;
        }
        for (String step : text.split("(?m)^\\$ ", -1)) {
            if (!step.isEmpty()) {
                // Further lines of a command begin with "> ".
                String[] parts = step.split("\n(?!> )", 2);
                String command = parts[0].replace("\n> ", "\n");
                commands.addObject()
                        .put("command", command)
                        .put("output", parts.length > 1 ? parts[1].stripTrailing() : "");
                checks.stream()
                        .filter(check -> check.belongsTo(command))
                        .forEach(check -> block.put("check", checks.indexOf(check)));
            }
        }
    }
}
