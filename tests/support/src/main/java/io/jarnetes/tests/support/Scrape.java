package io.jarnetes.tests.support;

import java.util.stream.Stream;

/** The text of {@code /metrics} at one moment. */
public record Scrape(String text) {

    /**
     * The sum of a metric's series that have all these labels; 0 if there are none.
     *
     * @param labels such as {@code verb=GET}
     */
    public double sum(String name, String... labels) {
        return text.lines()
                .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
                .filter(line -> Stream.of(labels).allMatch(label -> has(line, label)))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private static boolean has(String line, String label) {
        String quoted = label.replaceFirst("=", "=\"") + "\"";
        return line.contains("{" + quoted) || line.contains("," + quoted);
    }
}
