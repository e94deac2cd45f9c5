package io.jarnetes.tests.kubernetes.comparison;

import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Makes texts that are almost valid, or only just valid, from the examples of each kind of value.
 */
record EdgeValues(JsonNode kinds, RandomGenerator random) {
    static final int MAX_LENGTH = 300;

    private static final Pattern NUMBER = Pattern.compile("[0-9]+");
    private static final List<String> NUMBERS =
            List.of(
                    "0 00 1 01 12 13 23 24 25 29 31 32 33 59 60 61 128 129 255 256 1000 1001"
                            .split(" "));
    private static final List<String> SIGNS =
            List.of(" ", "\n", "\t", "\u00a0", "-", "+", ".", "_", "0", "a", "é", "٣", "😀");

    /** An example with up to three changes. A kind without tokens is never changed. */
    String next(String name) {
        JsonNode kind = kinds.required(name);
        String text = pick(kind.required("examples"));
        for (int changes = random.nextInt(2 + random.nextInt(3));
                kind.has("tokens") && changes > 0;
                changes--) {
            String changed = change(text, kind);
            text = changed.length() <= MAX_LENGTH ? changed : text;
        }
        return text;
    }

    private String change(String text, JsonNode kind) {
        int at =
                text.offsetByCodePoints(
                        0, random.nextInt(text.codePointCount(0, text.length()) + 1));
        String head = text.substring(0, at);
        String tail = text.substring(at);
        String shorterTail = tail.isEmpty() ? "" : tail.substring(tail.offsetByCodePoints(0, 1));
        String token =
                random.nextInt(4) == 0
                        ? pick(SIGNS)
                        : pick(List.of(kind.get("tokens").asString().split("\\s+")));
        return switch (random.nextInt(11)) {
            case 0, 1, 2 -> head + token + tail;
            case 3 -> head + token + shorterTail;
            case 4 -> text + token;
            case 5 -> head + shorterTail;
            case 6 -> random.nextBoolean() ? head : tail;
            case 7 ->
                    head
                            + (random.nextBoolean()
                                    ? tail.toUpperCase(Locale.ROOT)
                                    : tail.toLowerCase(Locale.ROOT));
            default -> withOtherNumber(text);
        };
    }

    private String withOtherNumber(String text) {
        List<MatchResult> numbers = NUMBER.matcher(text).results().toList();
        if (numbers.isEmpty()) {
            return text;
        }
        MatchResult number = pick(numbers);
        BigInteger neighbour =
                new BigInteger(number.group())
                        .add(BigInteger.valueOf(random.nextBoolean() ? 1 : -1));
        return text.substring(0, number.start())
                + (random.nextBoolean() ? neighbour.toString() : pick(NUMBERS))
                + text.substring(number.end());
    }

    private String pick(JsonNode choices) {
        return choices.get(random.nextInt(choices.size())).stringValue();
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
