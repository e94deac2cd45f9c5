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
 * @param usual how many cases run on average if the code hasn't changed
 * @param seconds roughly what one case adds to a run
 * @param code files and folders
 */
record Feature(String name, double usual, int seconds, List<String> code) {

    static List<Feature> all() {
        List<Feature> all = new ArrayList<>();
        try {
            for (String line : Files.readAllLines(Checkout.path("tests/scenarios/features.txt"))) {
                if (line.startsWith(" ")) {
                    all.getLast().code().add(line.strip());
                } else if (!line.isEmpty() && !line.startsWith("#")) {
                    String[] words = line.split(" +", -1);
                    double usual = Double.parseDouble(words[1]);
                    int seconds = Integer.parseInt(words[2]);
                    all.add(new Feature(words[0], usual, seconds, new ArrayList<>()));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return all;
    }

    long changedFiles(Changes changes) {
        return code.stream().mapToLong(changes::count).sum();
    }
}
