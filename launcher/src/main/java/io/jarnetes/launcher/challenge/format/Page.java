package io.jarnetes.launcher.challenge.format;

import io.jarnetes.console.lessons.Language;
import io.jarnetes.launcher.text.UserException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One of a challenge's Markdown files. Only its headings and code fences have a meaning. */
public final class Page {

    public static final int HINTS = 3;

    /** The groups are the margin, the fence and the language. */
    public static final Pattern FENCE =
            Pattern.compile("([ \\t]*+)(`{3,}+|~{3,}+)\\s*+([^\\s`]*+)[^`]*");

    private static final Pattern SHELL = Pattern.compile("(?i)sh|bash|zsh|shell");
    private static final Pattern TITLE = Pattern.compile(" {0,3}#[ \\t]++(.+)");
    private static final Pattern SECTION = Pattern.compile(" {0,3}##([ \\t].*)?");

    private final Folder folder;
    private final String file;
    private final List<String> lines;

    /** The indexes of the lines that begin a section. */
    private final List<Integer> sections = new ArrayList<>();

    private final List<Script> scripts = new ArrayList<>();

    /** Reads a page in a language, or in English if it isn't translated. */
    public Page(Folder folder, String name, Language language) {
        this.folder = folder;
        this.file = folder.has(language.folder() + name) ? language.folder() + name : name;
        this.lines = folder.text(file).lines().toList();
        int at = 0;
        while (at < lines.size()) {
            if (SECTION.matcher(lines.get(at)).matches()) {
                sections.add(at);
            }
            Matcher fence = FENCE.matcher(lines.get(at));
            at = fence.matches() ? readBlock(at, fence) : at + 1;
        }
    }

    /** The same part of a page in both languages. */
    public static Text both(Folder folder, String name, Function<Page, String> part) {
        return new Text(
                part.apply(new Page(folder, name, Language.ENGLISH)),
                part.apply(new Page(folder, name, Language.CHINESE)));
    }

    /** Returns the index of the line after the block. */
    private int readBlock(int start, Matcher opening) {
        int indent = opening.group(1).length();
        StringBuilder code = new StringBuilder();
        for (int at = start + 1; at < lines.size(); at++) {
            String line = lines.get(at);
            Matcher fence = FENCE.matcher(line);
            if (fence.matches() && fence.group(2).startsWith(opening.group(2))) {
                if (!fence.group(3).isEmpty()) {
                    break;
                }
                if (SHELL.matcher(opening.group(3)).matches()) {
                    scripts.add(new Script(folder.where(file, start + 1), code.toString()));
                }
                return at + 1;
            }
            int blanks = line.length() - line.stripLeading().length();
            code.append(line.substring(Math.min(indent, blanks))).append('\n');
        }
        throw mistake(start, "this code block is not closed");
    }

    public String text() {
        return between(0, lines.size());
    }

    /** The heading in the first line. */
    public String title() {
        Matcher title = TITLE.matcher(text().lines().findFirst().orElse(""));
        if (!title.matches()) {
            throw mistake(
                    firstLine(), "the first line must be a title, such as \"# Monday morning\"");
        }
        return title.group(1).strip();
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
            if (!lines.get(at).isBlank() && !TITLE.matcher(lines.get(at)).matches()) {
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
