package io.jarnetes.tests.support.scenarios;

import io.jarnetes.tests.support.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/**
 * A group of scenarios, and the code that they test: one entry of {@code
 * tests/scenarios/features.txt}.
 *
 * @param usual how many cases run on average if nothing has changed
 * @param seconds roughly what one case takes
 * @param code files and folders
 * @param longTests the simple names of its classes with {@link LongTest}
 * @param starred the long tests that run after every change to the code
 */
record Feature(
        String name,
        double usual,
        int seconds,
        List<String> code,
        List<String> longTests,
        List<String> starred) {

    static List<Feature> all() {
        List<Feature> all = new ArrayList<>();
        try {
            for (String line : Files.readAllLines(Checkout.path("tests/scenarios/features.txt"))) {
                if (line.startsWith(" ")) {
                    all.getLast().add(line.strip());
                } else if (!line.isEmpty() && !line.startsWith("#")) {
                    String[] words = line.split(" +", -1);
                    all.add(of(words[0], Double.parseDouble(words[1]), Integer.parseInt(words[2])));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return all;
    }

    static Feature of(String name, double usual, int seconds) {
        return new Feature(
                name, usual, seconds, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    Feature add(String line) {
        if (line.startsWith("* ")) {
            starred.add(line.substring(2));
            longTests.add(line.substring(2));
        } else if (line.startsWith("- ")) {
            longTests.add(line.substring(2));
        } else {
            code.add(line);
        }
        return this;
    }

    boolean isChanged(Changes changes) {
        return code.stream().anyMatch(changes::touch);
    }

    /** How many cases run at least after a change to the code. */
    int minimum() {
        return Math.max(1, starred.size());
    }

    List<Scenario<String>> longTestCases() {
        return longTests.stream()
                .map(test -> new Scenario<>(test, test, changes -> changes.touchClass(test)))
                .toList();
    }
}
