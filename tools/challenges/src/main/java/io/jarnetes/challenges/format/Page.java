package io.jarnetes.challenges.format;

import io.jarnetes.cluster.text.UserException;
import io.jarnetes.console.lessons.Language;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;

/** One of a challenge's Markdown files. Only its headings and code fences have a meaning. */
public final class Page {

    public static final int HINTS = 3;

    private static final Parser BLOCKS =
            Parser.builder()
                    .enabledBlockTypes(Set.of(Heading.class, FencedCodeBlock.class))
                    .includeSourceSpans(IncludeSourceSpans.BLOCKS)
                    .inlineParserFactory(_ -> (_, _) -> {})
                    .build();

    private static final Pattern SHELL = Pattern.compile("(?i)(sh|bash|zsh|shell)(\\s.*)?");

    private final Folder folder;
    private final String file;
    private final List<String> lines;
    private final Map<Integer, Node> blocks;

    /** The indexes of the lines that begin a section. */
    private final List<Integer> sections = new ArrayList<>();

    private final List<Script> scripts = new ArrayList<>();

    /** Reads a page in a language, or in English if it isn't translated. */
    public Page(Folder folder, String name, Language language) {
        this.folder = folder;
        this.file = folder.has(language.folder() + name) ? language.folder() + name : name;
        this.lines = folder.text(file).lines().toList();
        this.blocks = blocks(lines);
        for (int at = 0; at < lines.size(); at++) {
            if (blocks.get(at) instanceof FencedCodeBlock block) {
                readScript(at, block);
            } else if (isHeading(at, 2)) {
                sections.add(at);
            }
        }
    }

    /** The same part of a page in both languages. */
    public static Text both(Folder folder, String name, Function<Page, String> part) {
        return new Text(
                part.apply(new Page(folder, name, Language.ENGLISH)),
                part.apply(new Page(folder, name, Language.CHINESE)));
    }

    /**
     * Headings, code and paragraphs, by the index of their first line. Indentation is ignored, so
     * that a here-document in a list doesn't end its block.
     */
    public static Map<Integer, Node> blocks(List<String> lines) {
        Node page =
                BLOCKS.parse(lines.stream().map(String::strip).collect(Collectors.joining("\n")));
        return Stream.iterate(page.getFirstChild(), Objects::nonNull, Node::getNext)
                .collect(
                        Collectors.toMap(
                                block -> block.getSourceSpans().getFirst().getLineIndex(),
                                block -> block));
    }

    /** The lines between a block's fences, without the margin of the first fence. */
    public static List<String> code(List<String> lines, int start, FencedCodeBlock block) {
        return lines.subList(start + 1, lines.size()).stream()
                .limit(block.getLiteral().lines().count())
                .map(line -> line.substring(Math.min(margin(line), margin(lines.get(start)))))
                .toList();
    }

    private static int margin(String line) {
        return line.length() - line.stripLeading().length();
    }

    private void readScript(int start, FencedCodeBlock block) {
        // A block without its own end reaches to the end of the next one.
        String fence = block.getFenceCharacter().repeat(block.getOpeningFenceLength());
        if (block.getClosingFenceLength() == null
                || block.getLiteral().lines().anyMatch(line -> line.startsWith(fence))) {
            throw mistake(start, "this code block is not closed");
        }
        if (SHELL.matcher(block.getInfo()).matches()) {
            String commands = String.join("\n", code(lines, start, block)) + "\n";
            scripts.add(new Script(folder.where(file, start + 1), commands));
        }
    }

    /** Underlined text doesn't count, nor does a comment in indented code. */
    private boolean isHeading(int at, int level) {
        return blocks.get(at) instanceof Heading heading
                && heading.getLevel() == level
                && lines.get(at).matches(" {0,3}#.*");
    }

    public String text() {
        return between(0, lines.size());
    }

    /** The heading in the first line. */
    public String title() {
        String title = isHeading(firstLine(), 1) ? lines.get(firstLine()).strip().substring(1) : "";
        if (title.isEmpty()) {
            throw mistake(
                    firstLine(), "the first line must be a title, such as \"# Monday morning\"");
        }
        return title.strip();
    }

    /** The text below the title. */
    public String body() {
        return below(firstLine(), lines.size());
    }

    /** The three sections, without their headings. */
    public List<String> hints() {
        if (sections.size() != HINTS) {
            int at = sections.isEmpty() ? 0 : sections.get(Math.min(HINTS, sections.size() - 1));
            throw mistake(
                    at,
                    "there must be three hints, each below a heading such as \"## Hint 1\"; found "
                            + sections.size());
        }
        for (int at = 0; at < sections.getFirst(); at++) {
            if (!lines.get(at).isBlank() && !isHeading(at, 1)) {
                throw mistake(at, "nobody would see this text: move it into a hint");
            }
        }
        return IntStream.range(0, HINTS)
                .mapToObj(i ->
                        below(sections.get(i), i + 1 < HINTS ? sections.get(i + 1) : lines.size()))
                .toList();
    }

    /** The {@code sh} blocks. There must be one at least, and each must have a command. */
    public List<Script> scripts() {
        if (scripts.isEmpty()) {
            throw mistake(0, "there are no commands: put them into a block that begins with ```sh");
        }
        for (Script script : scripts) {
            String first =
                    script.commands()
                            .lines()
                            .map(String::strip)
                            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                            .findFirst()
                            .orElse("");
            if (first.isEmpty() || first.startsWith("$ ")) {
                throw new UserException(
                        script.where()
                                + ": an sh block must have commands, without prompts or output");
            }
        }
        return List.copyOf(scripts);
    }

    /** Only the original's commands are tested, so a translation must show the same. */
    public void requireScripts(List<Script> original) {
        List<Script> own = scripts();
        for (int i = 0; i < Math.min(own.size(), original.size()); i++) {
            if (!visible(own.get(i)).equals(visible(original.get(i)))) {
                throw new UserException(
                        own.get(i).where()
                                + ": this block must be the same as "
                                + original.get(i).where());
            }
        }
        if (own.size() != original.size()) {
            throw new UserException(
                    own.getLast().where()
                            + ": the translation must have as many sh blocks as the original, which has "
                            + original.size());
        }
    }

    private static List<String> visible(Script script) {
        return script.commands().lines().map(String::stripTrailing).toList();
    }

    private int firstLine() {
        return IntStream.range(0, lines.size())
                .filter(i -> !lines.get(i).isBlank())
                .findFirst()
                .orElse(0);
    }

    private String below(int heading, int end) {
        String text = between(Math.min(heading + 1, end), end);
        if (text.isEmpty()) {
            throw mistake(heading, "there is no text below this heading");
        }
        return text;
    }

    private String between(int start, int end) {
        return lines.subList(start, end).stream()
                .dropWhile(String::isBlank)
                .collect(Collectors.joining("\n"))
                .stripTrailing();
    }

    private UserException mistake(int index, String problem) {
        return folder.mistake(file, index + 1, problem);
    }
}
