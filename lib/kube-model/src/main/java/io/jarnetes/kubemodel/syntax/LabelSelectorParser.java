package io.jarnetes.kubemodel.syntax;

import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Requirement;
import io.jarnetes.kubemodel.Requirement.Operator;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.GoStrconv;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The grammar of label selectors ({@code k8s.io/apimachinery/pkg/labels}): requirements between
 * commas, each {@code key}, {@code !key}, {@code key OP value} or {@code key in|notin (a,b)}.
 */
public final class LabelSelectorParser {

    private static final String OPERATORS = "in, notin, =, ==, !=, gt, lt";
    private static final String SYMBOLS = "=!(),<>";
    private static final String BLANKS = " \t\r\n";

    private final List<String> tokens;
    private int at;

    private LabelSelectorParser(String text) {
        this.tokens = tokens(text);
    }

    /**
     * @throws SelectorException in upstream's words
     */
    public static LabelSelector parse(String text) throws SelectorException {
        return text.isEmpty() ? LabelSelector.EVERYTHING : new LabelSelectorParser(text).parse();
    }

    private LabelSelector parse() throws SelectorException {
        List<Requirement> requirements = new ArrayList<>();
        while (true) {
            String next = peek();
            if (next.isEmpty()) {
                return new LabelSelector(requirements);
            }
            if (!isWord(next) && !next.equals("!")) {
                throw new SelectorException(
                        "found '" + next + "', expected: !, identifier, or 'end of string'");
            }
            requirements.add(wrapped());
            String end = take();
            if (end.isEmpty()) {
                return new LabelSelector(requirements);
            }
            if (!end.equals(",")) {
                throw new SelectorException(
                        "found '" + end + "', expected: ',' or 'end of string'");
            }
            if (!isWord(peek()) && !peek().equals("!")) {
                throw new SelectorException(
                        "found '" + peek() + "', expected: identifier after ','");
            }
        }
    }

    private Requirement wrapped() throws SelectorException {
        try {
            return requirement();
        } catch (SelectorException e) {
            throw new SelectorException("unable to parse requirement: " + e.getMessage());
        }
    }

    private Requirement requirement() throws SelectorException {
        boolean absent = peek().equals("!");
        if (absent) {
            take();
        }
        String key = take();
        if (!isWord(key)) {
            throw new SelectorException("found '" + key + "', expected: identifier");
        }
        checkKey(key);
        boolean alone = peek().isEmpty() || peek().equals(",");
        if (absent || alone) {
            Operator operator = absent ? Operator.DOES_NOT_EXIST : Operator.EXISTS;
            return new Requirement(key, operator, List.of());
        }
        Operator operator = operator(take());
        List<String> values =
                operator == Operator.IN || operator == Operator.NOT_IN ? list() : single();
        checkValues(key, operator, values);
        return new Requirement(key, operator, values);
    }

    private static Operator operator(String token) throws SelectorException {
        return switch (token) {
            case "in" -> Operator.IN;
            case "notin" -> Operator.NOT_IN;
            case "=", "==" -> Operator.EQUALS;
            case "!=" -> Operator.NOT_EQUALS;
            case ">" -> Operator.GREATER_THAN;
            case "<" -> Operator.LESS_THAN;
            default -> throw new SelectorException("found '" + token + "', expected: " + OPERATORS);
        };
    }

    private List<String> single() throws SelectorException {
        if (peek().isEmpty() || peek().equals(",")) {
            return List.of("");
        }
        String value = take();
        if (!isWord(value)) {
            throw new SelectorException("found '" + value + "', expected: identifier");
        }
        return List.of(value);
    }

    /** Parses {@code (a,b)}; nothing between two commas stands for the empty value. */
    private List<String> list() throws SelectorException {
        String open = take();
        if (!open.equals("(")) {
            throw new SelectorException("found '" + open + "' expected: '('");
        }
        if (!isWord(peek()) && !peek().equals(",") && !peek().equals(")")) {
            throw new SelectorException("found '" + peek() + "', expected: ',', ')' or identifier");
        }
        SortedSet<String> values = new TreeSet<>();
        String pending = "";
        while (true) {
            String token = take();
            if (token.equals(")")) {
                values.add(pending);
                return List.copyOf(values);
            }
            if (token.equals(",")) {
                values.add(pending);
                pending = "";
            } else if (isWord(token) && pending.isEmpty()) {
                pending = token;
            } else {
                throw new SelectorException(
                        "found '"
                                + token
                                + (pending.isEmpty()
                                        ? "', expected: ',', or identifier"
                                        : "', expected: ',' or ')'"));
            }
        }
    }

    private static void checkKey(String key) throws SelectorException {
        List<String> errors = NameRules.qualifiedName(key);
        if (!errors.isEmpty()) {
            throw new SelectorException(
                    "<nil>: Invalid value: " + GoQuote.of(key) + ": " + String.join("; ", errors));
        }
    }

    private static void checkValues(String key, Operator operator, List<String> values)
            throws SelectorException {
        boolean number = operator == Operator.GREATER_THAN || operator == Operator.LESS_THAN;
        int i = 0;
        for (String value : values) {
            if (number && !isInteger(value)) {
                throw new SelectorException(
                        "values["
                                + i
                                + "]: Invalid value: "
                                + GoQuote.of(value)
                                + ": for 'Gt', 'Lt' operators, the value must be an integer");
            }
            List<String> errors = NameRules.labelValue(value);
            if (!errors.isEmpty()) {
                throw new SelectorException(
                        "values["
                                + i
                                + "]["
                                + key
                                + "]: Invalid value: "
                                + GoQuote.of(value)
                                + ": "
                                + String.join("; ", errors));
            }
            i++;
        }
    }

    private static boolean isInteger(String value) {
        try {
            GoStrconv.atoi(value);
            return true;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    private String peek() {
        return at < tokens.size() ? tokens.get(at) : "";
    }

    private String take() {
        String token = peek();
        at++;
        return token;
    }

    private static boolean isWord(@Nullable String token) {
        return token != null && !token.isEmpty() && SYMBOLS.indexOf(token.charAt(0)) < 0;
    }

    private static List<String> tokens(String text) {
        List<String> tokens = new ArrayList<>();
        int i = 0;
        while (i < text.length()) {
            char c = text.charAt(i);
            if (BLANKS.indexOf(c) >= 0) {
                i++;
            } else if (c == '=' || c == '!') {
                int end = i + 1 < text.length() && text.charAt(i + 1) == '=' ? i + 2 : i + 1;
                tokens.add(text.substring(i, end));
                i = end;
            } else if (SYMBOLS.indexOf(c) >= 0) {
                tokens.add(String.valueOf(c));
                i++;
            } else {
                int end = i;
                while (end < text.length()
                        && SYMBOLS.indexOf(text.charAt(end)) < 0
                        && BLANKS.indexOf(text.charAt(end)) < 0) {
                    end++;
                }
                tokens.add(text.substring(i, end));
                i = end;
            }
        }
        return tokens;
    }
}
