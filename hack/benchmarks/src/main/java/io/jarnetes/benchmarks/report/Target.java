package io.jarnetes.benchmarks.report;

import java.util.HashMap;
import java.util.Map;

/**
 * The limits of one ratio: a line of targets.tsv.
 *
 * @param must the limit, which {@code --check} enforces
 * @param aim the stricter goal
 * @param more whether a higher ratio is better
 */
public record Target(double must, double aim, boolean more) {
    static final String MISSED = "MISSED";

    /** Reads targets.tsv. A malformed line is an error, since its figure would go unchecked. */
    public static Map<String, Target> parse(String text) {
        Map<String, Target> targets = new HashMap<>();
        for (String line : text.lines().toList()) {
            if (line.isBlank() || line.startsWith("#") || line.startsWith("figure\t")) {
                continue;
            }
            String[] cells = line.split("\t", -1);
            if (!line.matches("\\S+(\t[0-9.]+){2}\t(more|less)") || targets.containsKey(cells[0])) {
                throw new IllegalArgumentException("targets.tsv: malformed or repeated: " + line);
            }
            double must = Double.parseDouble(cells[1]);
            double aim = Double.parseDouble(cells[2]);
            targets.put(cells[0], new Target(must, aim, cells[3].equals("more")));
        }
        return targets;
    }

    String verdict(double ratio) {
        if (!holds(ratio, must)) {
            return MISSED;
        }
        return holds(ratio, aim) ? "goal met" : "limit met";
    }

    private boolean holds(double ratio, double limit) {
        // A negative cost is a faulty measurement.
        return Double.isFinite(ratio) && ratio >= 0 && (more ? ratio >= limit : ratio <= limit);
    }
}
