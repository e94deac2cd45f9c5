package io.jarnetes.testing;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Hides the values of Secrets, which controllers and webhooks may have copied into messages. */
final class SecretValues {

    /** Shorter values would match all over a text. */
    private static final int MIN_CHARS = 4;

    /** A long value is also recognised by its beginning, because messages get cut. */
    private static final int BEGINNING_CHARS = 32;

    private static final String HIDDEN = "***";

    /** The longest value comes first, because it may contain another. */
    private final List<String> values;

    SecretValues(List<Tree> secrets) {
        this.values =
                secrets.stream()
                        .flatMap(secret -> secret.map("data").values().stream())
                        .flatMap(encoded -> forms(new Tree(encoded).text()))
                        .filter(value -> value.length() >= MIN_CHARS)
                        .distinct()
                        .sorted(Comparator.comparingInt(String::length).reversed())
                        .toList();
    }

    private static Stream<String> forms(String encoded) {
        Stream<String> lines =
                new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8)
                        .lines()
                        .flatMap(line ->
                                Stream.of(line, line.replace("\\", "\\\\").replace("\"", "\\\"")));
        return Stream.concat(Stream.of(encoded), lines).map(SecretValues::oneLine);
    }

    /** Returns the text as one line, without the values. */
    String hide(String text) {
        String rest = oneLine(text);
        for (String value : values) {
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
