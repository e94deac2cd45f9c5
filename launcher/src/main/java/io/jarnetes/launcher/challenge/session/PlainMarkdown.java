package io.jarnetes.launcher.challenge.session;

import io.jarnetes.launcher.challenge.format.Page;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Turns Markdown into text for a terminal. Code is never wrapped, so that it can be copied.
 *
 * @param program what the student types for {@code jarnetes}
 */
record PlainMarkdown(String program, int width) {

    private static final Pattern PROGRAM =
            Pattern.compile("(^ *|\\$ |\\$\\(|[;&|] |\\b(?:until|do|then) )jarnetes(?= )");
    private static final Pattern INLINE =
            Pattern.compile("`([^`]++)`|\\*\\*([^*]++)\\*\\*|\\[([^\\[\\]]++)]\\(([^() ]++)\\)");
    private static final Pattern WORD = Pattern.compile(" *+(?:`[^`]*+`|[^ ])++");

    String render(String markdown) {
        List<String> out = new ArrayList<>();
        Iterator<String> lines = markdown.strip().lines().iterator();
        while (lines.hasNext()) {
            String line = lines.next();
            Matcher fence = Page.FENCE.matcher(line);
            if (fence.matches()) {
                separate(out);
                out.addAll(code(lines, fence.group(1), fence.group(2)));
                separate(out);
            } else if (line.isBlank()) {
                separate(out);
            } else {
                out.add(wrap(inline(line.replaceFirst("^#+ +", ""))));
            }
        }
        return String.join("\n", out).stripTrailing();
    }

    private static void separate(List<String> out) {
        if (!out.isEmpty() && !out.getLast().isEmpty()) {
            out.add("");
        }
    }

    private List<String> code(Iterator<String> lines, String margin, String fence) {
        List<String> code = new ArrayList<>();
        while (lines.hasNext()) {
            String line = lines.next();
            if (line.strip().startsWith(fence)) {
                break;
            }
            code.add(called(line.startsWith(margin) ? line.substring(margin.length()) : line));
        }
        String indent = code.stream().anyMatch(PlainMarkdown::opensText) ? "" : "  ";
        return code.stream().map(line -> line.isEmpty() ? "" : indent + line).toList();
    }

    /** Indenting would change a here-document, or a string that has several lines. */
    private static boolean opensText(String line) {
        String unquoted = line.replaceAll("'[^']*'|\"[^\"]*\"|(^| )#.*", "");
        return Stream.of("<<", "'", "\"").anyMatch(unquoted::contains);
    }

    private String called(String code) {
        return PROGRAM.matcher(code).replaceAll("$1" + Matcher.quoteReplacement(program));
    }

    private String inline(String line) {
        return INLINE.matcher(line).replaceAll(found -> Matcher.quoteReplacement(span(found)));
    }

    private String span(MatchResult found) {
        if (found.group(1) != null) {
            return "`" + called(found.group(1)) + "`";
        }
        return found.group(2) != null
                ? inline(found.group(2))
                : found.group(3) + " (" + found.group(4) + ")";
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
