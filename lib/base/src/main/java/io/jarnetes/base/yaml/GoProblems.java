package io.jarnetes.base.yaml;

import java.util.LinkedHashMap;
import java.util.Map;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.scanner.ScannerException;

/** Translates SnakeYAML's errors into the words and line numbers of Go's library. */
final class GoProblems {

    /** How SnakeYAML's problems begin, and what Go's library says instead. */
    private static final Map<String, String> WORDS = new LinkedHashMap<>();

    static {
        WORDS.put("mapping values are", "mapping values are not allowed in this context");
        WORDS.put("mapping keys are", "mapping keys are not allowed in this context");
        WORDS.put("sequence entries are", "block sequence entries are not allowed in this context");
        WORDS.put("found character", "found character that cannot start any token");
        WORDS.put("expected the node content", "did not find expected node content");
        WORDS.put("expected ',' or ']'", "did not find expected ',' or ']'");
        WORDS.put("expected ',' or '}'", "did not find expected ',' or '}'");
        WORDS.put("expected '<document start>'", "did not find expected <document start>");
        WORDS.put("expected ' '", "did not find expected whitespace or line break");
        WORDS.put("expected URI", "did not find expected tag URI");
        WORDS.put("expected '!'", "did not find expected '!'");
        WORDS.put("expected a comment", "did not find expected comment or line break");
        WORDS.put("expected chomping", "did not find expected comment or line break");
        WORDS.put("expected indentation", "found an indentation indicator equal to 0");
        WORDS.put("expected escape sequence", "did not find expected hexdecimal number");
        WORDS.put("unexpected character", "did not find expected alphabetic or numeric character");
        WORDS.put("found unknown escape", "found unknown escape character");
        WORDS.put("found undefined tag handle", "found undefined tag handle");
        WORDS.put("found incompatible", "found incompatible YAML document");
    }

    private GoProblems() {}

    static String message(MarkedYAMLException e) {
        int line = line(e);
        return (line == 0 ? "" : "line " + line + ": ") + problem(e);
    }

    /** Go's scanner counts lines from 1, its parser from 0, and neither mentions the first line. */
    private static int line(MarkedYAMLException e) {
        Mark mark = e.getProblemMark();
        if (mark == null) {
            return 0;
        }
        String problem = String.valueOf(e.getProblem());
        // If the last line has no line end, Go counts the end of the text as one more line.
        boolean end =
                problem.endsWith("<stream end>")
                        || problem.startsWith("could not find expected ':'") && atEnd(mark);
        int line = end && mark.getColumn() > 0 ? mark.getLine() + 1 : mark.getLine();
        return e instanceof ScannerException && line > 0 ? line + 1 : line;
    }

    private static boolean atEnd(Mark mark) {
        int[] text = mark.getBuffer();
        return mark.getPointer() >= text.length || text[mark.getPointer()] == 0;
    }

    private static String problem(MarkedYAMLException e) {
        String problem = String.valueOf(e.getProblem());
        if (problem.startsWith("expected <block end>")) {
            return String.valueOf(e.getContext()).endsWith("mapping")
                    ? "did not find expected key"
                    : "did not find expected '-' indicator";
        }
        if (problem.startsWith(TabScanner.REFUSAL)) {
            return tab(e.getProblemMark());
        }
        for (Map.Entry<String, String> words : WORDS.entrySet()) {
            if (problem.startsWith(words.getKey())) {
                return words.getValue();
            }
        }
        return problem;
    }

    /**
     * Go's message about a tab that indents a line depends on how the text before that line ends.
     */
    private static String tab(Mark mark) {
        int[] text = mark.getBuffer();
        int at = mark.getPointer() - 1;
        boolean sameLine = true;
        while (at >= 0 && Character.isWhitespace(text[at])) {
            sameLine &= text[at] != '\n';
            at--;
        }
        if (at < 0 || sameLine || ":-?,[{\"'".indexOf(text[at]) >= 0) {
            return "found character that cannot start any token";
        }
        return text[at] == '|' || text[at] == '>'
                ? "found a tab character where an indentation space is expected"
                : "found a tab character that violates indentation";
    }
}
