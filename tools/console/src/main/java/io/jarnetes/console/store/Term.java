package io.jarnetes.console.store;

import io.jarnetes.backup.values.KeyText;
import io.jarnetes.backup.values.RegistryNames;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One word of a search, as a test for keys and as the equivalent grep command.
 *
 * @param matches tests a key's printable text, in lower case
 * @param grep the command that selects the same keys
 */
public record Term(Predicate<String> matches, String grep) {

    /** Finds the keys that contain a word, which is in lower case. */
    public static Term text(String word) {
        return new Term(key -> key.contains(word), grep("F", word));
    }

    /**
     * Finds the objects that {@code TYPE} or {@code TYPE/NAME} stands for, in any namespace. The
     * name may be incomplete. Objects and namespaces that are named like the type are found too.
     * Commas join several of these. Any other word is {@link #text}.
     */
    public static Term of(String word, RegistryNames names) {
        List<String> choices =
                Stream.of(word.split(",")).flatMap(one -> choices(one, names).stream()).toList();
        if (choices.isEmpty()) {
            return text(word);
        }
        String regex = String.join("|", choices);
        return new Term(
                Pattern.compile(regex, Pattern.CASE_INSENSITIVE).asPredicate(), grep("E", regex));
    }

    private static List<String> choices(String word, RegistryNames names) {
        String[] parts = word.split("/", 2);
        List<String> choices = new ArrayList<>();
        for (RegistryNames.Type type : names.typesNamed(parts[0])) {
            String name = parts.length == 1 ? "" : "([^/]+/)?" + literal(parts[1]);
            choices.add("^" + literal(type.prefix()) + name);
        }
        if (!choices.isEmpty()) {
            choices.add(parts.length == 1 ? "/" + literal(word) + "(/|$)" : literal(word));
        }
        return choices;
    }

    /** Escapes a text in the way that both Java and grep understand. */
    private static String literal(String text) {
        return text.replaceAll("[\\\\.\\[(){*+?^$|]", "\\\\$0");
    }

    private static String grep(String syntax, String pattern) {
        return "grep -i" + syntax + " -e " + KeyText.quoted(KeyText.parse(pattern));
    }
}
