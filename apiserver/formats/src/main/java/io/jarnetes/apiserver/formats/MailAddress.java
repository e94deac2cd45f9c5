package io.jarnetes.apiserver.formats;

import io.jarnetes.text.GoIp;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes one address of RFC 5322, as far as Go's {@code net/mail} does: {@code a@b}, {@code
 * Name <a@b>}, or a group with one member. Each method reads a part and returns whether it was
 * valid.
 */
final class MailAddress {
    private static final Pattern BLANKS = Pattern.compile("[ \\t]*");
    private static final Pattern ATOM =
            Pattern.compile("[^\\x00-\\x20\\x7f()<>\\[\\]:;@\\\\,\"]++");
    private static final Pattern QUOTED =
            Pattern.compile("\"(?:(?!\")\\\\?+[^\\x00-\\x08\\x0a-\\x1f\\x7f])*+\"");
    private static final Pattern LITERAL = Pattern.compile("\\[([^]]*+)]");

    /** An encoded word (RFC 2047) in a character set that Go can't decode. */
    private static final Pattern FOREIGN_WORD =
            Pattern.compile(
                    "(?i)=\\?(?!(?:utf-8|iso-8859-1|us-ascii)\\?)[^?]++\\?"
                            + "(?:q\\?(?:[ -~&&[^=?]]|=\\p{XDigit}{2})*+"
                            + "|b\\?(?:[a-z0-9+/]{4})*+(?:[a-z0-9+/]{2}[a-z0-9+/=]=)?)\\?=");

    private final String text;
    private final Matcher last;
    private int at;

    private MailAddress(String text) {
        this.text = text;
        this.last = BLANKS.matcher(text);
    }

    static boolean isValid(String text) {
        MailAddress parser = new MailAddress(text);
        return parser.address(true) && parser.comments() && parser.at == text.length();
    }

    private boolean address(boolean groupAllowed) {
        take(BLANKS);
        int from = at;
        if (plainAddress()) {
            take(BLANKS);
            return !sees("(") || nameInComment();
        }
        at = from;
        if (!sees("<") && !name()) {
            return false;
        }
        take(BLANKS);
        if (groupAllowed && take(":")) {
            return address(false) && comments() && take(";");
        }
        return take("<") && plainAddress() && take(">");
    }

    private boolean plainAddress() {
        take(BLANKS);
        if (sees("\"\"") || !(take(QUOTED) || dottedAtom()) || !take("@")) {
            return false;
        }
        take(BLANKS);
        return take(LITERAL) ? GoIp.orNull(last.group(1)) != null : dottedAtom();
    }

    private boolean dottedAtom() {
        return take(ATOM) && !("." + last.group() + ".").contains("..");
    }

    private boolean name() {
        boolean found = false;
        while (take(QUOTED) || (take(ATOM) && !FOREIGN_WORD.matcher(last.group()).matches())) {
            found = true;
            if (!comments()) {
                return false;
            }
        }
        return found;
    }

    private boolean nameInComment() {
        int from = at + 1;
        return comment()
                && Stream.of(text.substring(from, at - 1).split("[ \\t]+"))
                        .noneMatch(FOREIGN_WORD.asMatchPredicate());
    }

    private boolean comments() {
        while (take(BLANKS) && sees("(")) {
            if (!comment()) {
                return false;
            }
        }
        return true;
    }

    private boolean comment() {
        int depth = 0;
        do {
            switch (text.charAt(at++)) {
                case '(' -> depth++;
                case ')' -> depth--;
                case '\\' -> at++;
                default -> {}
            }
        } while (depth > 0 && at < text.length());
        return depth == 0;
    }

    private boolean sees(String sign) {
        return text.startsWith(sign, at);
    }

    private boolean take(String sign) {
        boolean seen = sees(sign);
        at += seen ? sign.length() : 0;
        return seen;
    }

    private boolean take(Pattern form) {
        boolean seen = last.usePattern(form).region(at, text.length()).lookingAt();
        at = seen ? last.end() : at;
        return seen;
    }
}
