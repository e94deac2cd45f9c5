package io.jarnetes.base.yaml;

import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.scanner.Scanner;
import org.yaml.snakeyaml.scanner.ScannerException;
import org.yaml.snakeyaml.scanner.ScannerImpl;
import org.yaml.snakeyaml.tokens.Token;

/**
 * Treats a tab between two tokens of a line as a space, as Go's scanner does. SnakeYAML refuses
 * such a tab without moving past it, so the tab can be skipped and the call repeated.
 */
final class TabScanner implements Scanner {

    /** The beginning of SnakeYAML's message about a tab. */
    static final String REFUSAL = "found character '\\t(TAB)'";

    /** Skipping a tab costs an exception; nobody writes this many by hand. */
    private static final int MAX_TABS = 10_000;

    private final StreamReader reader;
    private final Scanner scanner;
    private final int[] text;
    private int tabs;

    TabScanner(String text, LoaderOptions options) {
        this.text = text.codePoints().toArray();
        this.reader = new WholeTextReader(this.text);
        this.scanner = new ScannerImpl(reader, options);
    }

    @Override
    public boolean checkToken(Token.ID... choices) {
        while (true) {
            try {
                return scanner.checkToken(choices);
            } catch (ScannerException e) {
                skipTabs(e);
            }
        }
    }

    @Override
    public Token peekToken() {
        while (true) {
            try {
                return scanner.peekToken();
            } catch (ScannerException e) {
                skipTabs(e);
            }
        }
    }

    @Override
    public Token getToken() {
        while (true) {
            try {
                return scanner.getToken();
            } catch (ScannerException e) {
                skipTabs(e);
            }
        }
    }

    @Override
    public void resetDocumentIndex() {
        scanner.resetDocumentIndex();
    }

    /**
     * @throws ScannerException {@code refusal}, where the tab would be indentation
     */
    private void skipTabs(ScannerException refusal) {
        boolean tab = String.valueOf(refusal.getProblem()).startsWith(REFUSAL);
        if (!tab
                || ++tabs > MAX_TABS
                || reader.peek() != '\t'
                || indents(refusal.getProblemMark().getIndex())) {
            throw refusal;
        }
        while (reader.peek() == '\t' || reader.peek() == ' ') {
            reader.forward();
        }
    }

    /**
     * Whether the tab stands where a new block may begin: after {@code -}, {@code ?} or at the
     * start of a line. An empty line may have a tab after the spaces that continue the line before
     * it.
     */
    private boolean indents(int tab) {
        int at = skipBack(tab - 1, " ");
        if (at < 0 || isLineEnd(at)) {
            return !isLineEnd(skipBlanks(tab)) || tab - at - 1 <= indentation(at);
        }
        boolean alone = at == 0 || Character.isWhitespace(text[at - 1]);
        return alone && (text[at] == '-' || text[at] == '?');
    }

    /** The indentation of the last line before {@code end} that isn't empty. */
    private int indentation(int end) {
        int last = skipBack(end, " \t\r\n");
        int start = last;
        while (start >= 0 && !isLineEnd(start)) {
            start--;
        }
        int first = start + 1;
        while (first < last && text[first] == ' ') {
            first++;
        }
        return first - start - 1;
    }

    private int skipBack(int from, String characters) {
        int at = from;
        while (at >= 0 && characters.indexOf(text[at]) >= 0) {
            at--;
        }
        return at;
    }

    private int skipBlanks(int from) {
        int at = from;
        while (at < text.length && (text[at] == ' ' || text[at] == '\t')) {
            at++;
        }
        return at;
    }

    private boolean isLineEnd(int at) {
        return at >= text.length || text[at] == '\n' || text[at] == '\r';
    }
}
