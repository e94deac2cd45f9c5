package io.jarnetes.etcd.ctl.etcdctl.keys;

import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a line of input into words like upstream does; quotes keep words together. */
final class Words {
    /** Possessive, because Java would otherwise recurse for each character between the quotes. */
    private static final Pattern WORD =
            Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*'|[^'\"\\s]\\S*[^'\"\\s]?");

    private Words() {}

    static List<String> of(String line) {
        List<String> words = new ArrayList<>();
        Matcher matcher = WORD.matcher(line);
        while (matcher.find()) {
            String word = matcher.group();
            if (word.startsWith("'")) {
                word = word.substring(1, word.length() - 1);
            } else if (word.startsWith("\"")) {
                word = GoQuote.unquote(word);
                if (word == null) {
                    throw new ExitException(
                            ExitException.INVALID_INPUT, "invalid syntax scanning quoted string");
                }
            }
            words.add(word);
        }
        return words;
    }
}
