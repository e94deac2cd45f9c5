package io.jarnetes.kubemodel.simulated;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Splits a shell script that is a plain sequence into commands and words; pure. */
final class ScriptWords {

    private static final Set<String> KEYWORDS =
            Set.of("if", "for", "while", "until", "case", "function", "{", "!");

    /**
     * One command.
     *
     * @param words without their quotes
     * @param conditional whether it follows {@code &&}
     * @param literal whether it has no variable, pattern or redirection
     * @param alone whether it is neither part of a pipeline nor in the background
     */
    record Command(List<String> words, boolean conditional, boolean literal, boolean alone) {}

    private final String text;
    private final List<Command> commands = new ArrayList<>();
    private final List<String> words = new ArrayList<>();
    private final StringBuilder word = new StringBuilder();
    private int at;
    private boolean inWord;
    private boolean conditional;
    private boolean literal = true;
    private boolean alone = true;

    private ScriptWords(String text) {
        this.text = text;
    }

    /** Empty if the script has loops, conditions, groups or here-documents, or is malformed. */
    static Optional<List<Command>> of(String script) {
        ScriptWords reader = new ScriptWords(script);
        while (reader.at < script.length()) {
            if (!reader.next()) {
                return Optional.empty();
            }
        }
        reader.endCommand(false);
        return Optional.of(reader.commands)
                .filter(all ->
                        all.stream().noneMatch(one -> KEYWORDS.contains(one.words.getFirst())));
    }

    private boolean next() {
        if (skip("||") || skip("<<") || skip("(") || skip(")")) {
            return false;
        }
        if (skip("&&")) {
            endCommand(true);
        } else if (skip(";") || skip("\n")) {
            endCommand(words.isEmpty() && !inWord && conditional);
        } else if (skip(" ") || skip("\t")) {
            endWord();
        } else if (!inWord && skip("#")) {
            int end = text.indexOf('\n', at);
            at = end < 0 ? text.length() : end;
        } else if (skip("$(")) {
            literal = false;
            word.append("$(");
            return quoted(')');
        } else if (!skip("\\\n") && (inWord || !skip(">&2") && !skip("1>&2")) && !skip("2>&1")) {
            return character(text.charAt(at++));
        }
        return true;
    }

    private boolean character(char next) {
        if (next == '\'' || next == '"' || next == '`') {
            literal &= next != '`';
            return quoted(next);
        }
        literal &= "$\\*?[{~<>".indexOf(next) < 0;
        alone &= next != '|' && next != '&';
        inWord = true;
        word.append(next);
        if (next == '\\' && at < text.length()) {
            word.append(text.charAt(at++));
        }
        return true;
    }

    private boolean quoted(char quote) {
        inWord = true;
        while (at < text.length()) {
            char next = text.charAt(at++);
            if (next == quote) {
                return true;
            }
            word.append(next);
            literal &= quote == '\'' || "$`\\".indexOf(next) < 0;
            if (next == '\\' && quote != '\'' && at < text.length()) {
                word.append(text.charAt(at++));
            }
        }
        return false;
    }

    private boolean skip(String expected) {
        boolean found = text.startsWith(expected, at);
        at += found ? expected.length() : 0;
        return found;
    }

    private void endWord() {
        if (inWord) {
            words.add(word.toString());
        }
        word.setLength(0);
        inWord = false;
    }

    private void endCommand(boolean nextIsConditional) {
        endWord();
        if (!words.isEmpty()) {
            commands.add(new Command(List.copyOf(words), conditional, literal, alone));
        }
        words.clear();
        conditional = nextIsConditional;
        literal = true;
        alone = true;
    }
}
