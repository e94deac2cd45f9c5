package io.jarnetes.testing;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Hides the values of Secrets, which controllers and webhooks may have copied into messages. */
final class SecretValues {

    /** Shorter values would match all over a text. */
    private static final int MIN_CHARS = 4;

    /** A long value is also recognised by its beginning, because messages get cut. */
    private static final int BEGINNING_CHARS = 32;

    private static final String HIDDEN = "***";

    /**
     * The values in a line of a configuration file or URL: quoted, up to a separator, up to the
     * end, before a URL's host, in an XML element, or after a keyword and a space. Lookaheads let
     * the matches overlap.
     */
    private static final List<Pattern> PARTS =
            Stream.of(
                            "[=:\\[,]\\s*+(?=\"((?:[^\"\\\\]++|\\\\.){1,64}+)\"(?!\\s*:))",
                            "[=:]\\s*+(?='([^']++)')",
                            "[=:]\\s*+(?=([^\\s\"',;&}]{1,256}+))",
                            "[=:]\\s*+(?=(.{1,256}+)$)",
                            ":(?=([^\\s:]{1,256})@)",
                            ">([^<>]++)</",
                            "^\\s*+[^\\s#]++\\s++(?:Bearer |Basic )?(\\S++)\\s*+$")
                    .map(Pattern::compile)
                    .toList();

    /** The longest value comes first, because it may contain another. */
    private final List<String> values;

    SecretValues(List<Tree> secrets) {
        this.values =
                secrets.stream()
                        .flatMap(secret -> secret.map("data").values().stream())
                        .flatMap(encoded -> forms(new Tree(encoded).text()))
                        .filter(value -> value.length() >= MIN_CHARS)
                        .filter(value -> !value.matches("(?i)true|false|null|default"))
                        .distinct()
                        .sorted(Comparator.comparingInt(String::length).reversed())
                        .toList();
    }

    private static Stream<String> forms(String encoded) {
        Stream<String> lines =
                new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8)
                        .lines()
                        .flatMap(line -> Stream.concat(Stream.of(line), parts(line)))
                        .flatMap(line ->
                                Stream.of(line, line.replace("\\", "\\\\").replace("\"", "\\\"")));
        return Stream.concat(Stream.of(encoded), lines).map(SecretValues::oneLine);
    }

    private static Stream<String> parts(String line) {
        return PARTS.stream()
                .flatMap(part -> part.matcher(line).results())
                .map(found -> found.group(1))
                .flatMap(part -> Stream.of(part, part.replaceAll("\\\\(.)", "$1")));
    }

    /**
     * Returns the text as one line, without the values.
     *
     * @param subject is printed before the text. Its words stay, because hiding them only in the
     *     text would show that they are a Secret's values
     */
    String hide(String text, String subject) {
        List<String> names = List.of(subject.split("[ /:]"));
        List<String> words = List.of(subject.split("\\W"));
        String rest = oneLine(text);
        for (String value : values) {
            if (names.contains(value) || words.contains(value)) {
                continue;
            }
            rest = rest.replace(value, HIDDEN);
            int at =
                    value.length() > BEGINNING_CHARS
                            ? rest.indexOf(value.substring(0, BEGINNING_CHARS))
                            : -1;
            if (at >= 0) {
                rest = rest.substring(0, at) + HIDDEN;
            }
        }
        return rest;
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\p{Cc}", " ").strip();
    }
}
