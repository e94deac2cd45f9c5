package io.jarnetes.apiserver.json.jsonpath;

import io.jarnetes.text.GoQuote;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.StringNode;

/** Reads the text of a path, and accepts what k8s.io/client-go/util/jsonpath accepts. */
final class PathParser {

    /** Bounds the depth of nested filters, too. */
    private static final int MAX_LENGTH = 4096;

    private static final String ENDS_NAME = " \t\r\n.,[]$@{}";
    private static final Pattern SLICE = Pattern.compile("(-?\\d*+)(?::(-?\\d*+))?(?::(-?\\d*+))?");
    private static final Pattern COMPARISON = Pattern.compile("([^!<>=]++)(?=.*+\\z)([!<>=]+)(.+)");
    private static final Pattern KEY = Pattern.compile("'[^']*+'");

    private final String text;
    private final List<Step> steps = new ArrayList<>();
    private int at;

    private PathParser(String text) {
        this.text = text + "}";
    }

    /** Reads up to a closing brace; what a template has after it isn't part of the first result. */
    static List<Step> parse(String text) throws JsonPathException {
        if (text.length() > MAX_LENGTH) {
            throw new JsonPathException("a path may have at most " + MAX_LENGTH + " characters");
        }
        PathParser parser = new PathParser(text);
        while (parser.peek() != '}') {
            parser.step();
        }
        return parser.steps;
    }

    private char peek() throws JsonPathException {
        if (at >= text.length() || text.charAt(at) == '\n') {
            throw new JsonPathException("the path ends in the middle of a step");
        }
        return text.charAt(at);
    }

    private boolean skip(String expected) {
        boolean found = text.startsWith(expected, at);
        at += found ? expected.length() : 0;
        return found;
    }

    private void step() throws JsonPathException {
        char next = peek();
        if (skip("[?(")) {
            filter();
        } else if (skip("[")) {
            brackets(until(']', false));
        } else if (skip("..")) {
            descendants();
        } else if (skip(".")) {
            member();
        } else if (skip("'") || skip("\"")) {
            quoted(until(next, true));
        } else if (next == '+' || next == '-' || Character.isDigit(next)) {
            number();
        } else if (startsName(next)) {
            String word = name();
            boolean truth = word.equals("true");
            steps.add(
                    truth || word.equals("false")
                            ? new Step.Constant(BooleanNode.valueOf(truth))
                            : new Step.Word(word));
        } else if (!skip(" ") && !skip("@") && !skip("$")) {
            throw new JsonPathException("unexpected character " + GoQuote.rune(next));
        }
    }

    private static boolean startsName(char first) {
        return first == '_' || Character.isLetterOrDigit(first);
    }

    /** The text before a closing character, which is skipped. */
    private String until(char closing, boolean escapable) throws JsonPathException {
        int start = at;
        while (peek() != closing || (escapable && text.charAt(at - 1) == '\\')) {
            at++;
        }
        return text.substring(start, at++);
    }

    private String name() throws JsonPathException {
        int start = at;
        while (ENDS_NAME.indexOf(peek()) < 0) {
            at += peek() == '\\' ? 2 : 1;
        }
        return text.substring(start, at);
    }

    private void member() throws JsonPathException {
        String name = name();
        steps.add(name.equals("*") ? new Step.Children() : new Step.Member(name.replace("\\", "")));
    }

    private void descendants() throws JsonPathException {
        if (!steps.isEmpty() && steps.getLast() instanceof Step.Descendants) {
            throw new JsonPathException("one recursive descent follows another");
        }
        steps.add(new Step.Descendants());
        if (startsName(peek())) {
            member();
        }
    }

    private void quoted(String inside) throws JsonPathException {
        String value = QuotedText.of(inside);
        if (value == null) {
            throw new JsonPathException("invalid escape in " + GoQuote.of(inside));
        }
        steps.add(new Step.Constant(StringNode.valueOf(value)));
    }

    private void number() throws JsonPathException {
        int start = at++;
        while (peek() == '.' || Character.isDigit(peek())) {
            at++;
        }
        String digits = text.substring(start, at);
        try {
            BigDecimal number = new BigDecimal(digits);
            boolean integer =
                    !digits.contains(".") && number.toBigInteger().bitLength() < Long.SIZE;
            steps.add(
                    new Step.Constant(
                            integer
                                    ? LongNode.valueOf(number.longValue())
                                    : DoubleNode.valueOf(number.doubleValue())));
        } catch (NumberFormatException e) {
            throw new JsonPathException(digits + " isn't a number");
        }
    }

    private void brackets(String inside) throws JsonPathException {
        if (inside.contains(",")) {
            List<List<Step>> paths = new ArrayList<>();
            for (String each : inside.split(",", -1)) {
                paths.add(parse("[" + each.trim() + "]"));
            }
            steps.add(new Step.Union(paths));
        } else if (KEY.matcher(inside).matches()) {
            // Dots separate names even inside quotes, so ['a.b'] is .a.b.
            steps.addAll(parse("." + inside.substring(1, inside.length() - 1)));
        } else {
            slice(inside.equals("*") ? ":" : inside);
        }
    }

    private void slice(String inside) throws JsonPathException {
        Matcher parts = SLICE.matcher(inside);
        if (!parts.matches()) {
            throw new JsonPathException(
                    "[" + inside + "] is neither an index nor a name in single quotes");
        }
        long from = Objects.requireNonNullElse(index(parts.group(1)), 0L);
        Long to = index(parts.group(2));
        if (parts.group(2) == null && from != -1) {
            to = from + 1;
        }
        steps.add(new Step.Slice(from, to, Objects.requireNonNullElse(index(parts.group(3)), 1L)));
    }

    private static @Nullable Long index(@Nullable String digits) throws JsonPathException {
        try {
            return digits == null || digits.isEmpty() ? null : Long.valueOf(digits);
        } catch (NumberFormatException e) {
            throw new JsonPathException(digits + " isn't an index");
        }
    }

    /** A filter ends at the first parenthesis that is outside its first string. */
    private void filter() throws JsonPathException {
        int start = at;
        while (")'\"".indexOf(peek()) < 0) {
            at++;
        }
        char found = text.charAt(at++);
        if (found != ')') {
            until(found, true);
            until(')', false);
        }
        String condition = text.substring(start, at - 1);
        if (!skip("]")) {
            throw new JsonPathException("a filter must end with )]");
        }
        Matcher parts = COMPARISON.matcher(condition);
        steps.add(
                parts.matches()
                        ? new Step.Filter(
                                parse(parts.group(1)), parts.group(2), parse(parts.group(3)))
                        : new Step.Filter(parse(condition), "", List.of()));
    }
}
