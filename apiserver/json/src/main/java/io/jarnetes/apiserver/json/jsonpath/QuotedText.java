package io.jarnetes.apiserver.json.jsonpath;

import io.jarnetes.text.GoQuote;
import io.jarnetes.text.Utf8;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Strings in single or double quotes, with Go's escapes. */
public final class QuotedText {

    private static final Pattern SPECIAL = Pattern.compile("\\\\.|\"");

    private QuotedText() {}

    /**
     * @param inside what stands between the quotes
     * @return null if it has an invalid escape
     */
    public static @Nullable String of(String inside) {
        String escaped =
                SPECIAL.matcher(inside)
                        .replaceAll(found ->
                                switch (found.group()) {
                                    case "\\'" -> "'";
                                    case "\"" -> Matcher.quoteReplacement("\\\"");
                                    default -> "$0";
                                });
        String bytes = GoQuote.unquote('"' + Utf8.encode(escaped) + '"');
        return bytes == null ? null : Utf8.text(bytes);
    }
}
