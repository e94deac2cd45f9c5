package io.jarnetes.backup.values;

import io.jarnetes.base.UnifiedDiff;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The lines in which two texts differ, with some around them.
 *
 * @param truncated whether later lines, or the ends of long lines, were left out
 */
public record Difference(List<Line> lines, boolean truncated) {
    /** Counted from the first change. The time for a comparison can grow with the square. */
    private static final int MAX_LINES = 2000;

    private static final int MAX_LINE_CHARS = 4096;
    private static final int CONTEXT_LINES = 3;
    private static final Pattern LINE_NUMBER = Pattern.compile("(?<=[-+])[0-9]+");

    /**
     * @param op a space, + or -, or @ for the head of a hunk
     */
    public record Line(String op, String text) {}

    public static Difference between(String before, String after) {
        List<String> a = before.lines().toList();
        List<String> b = after.lines().toList();
        int head = same(a, b);
        int tail = same(a.subList(head, a.size()).reversed(), b.subList(head, b.size()).reversed());
        int skipped = Math.max(0, head - CONTEXT_LINES);
        a = a.subList(skipped, a.size() - Math.max(0, tail - CONTEXT_LINES));
        b = b.subList(skipped, b.size() - Math.max(0, tail - CONTEXT_LINES));
        List<String> lines =
                UnifiedDiff.of(
                                a.stream().limit(MAX_LINES).toList(),
                                b.stream().limit(MAX_LINES).toList())
                        .lines()
                        .toList();
        return new Difference(
                lines.stream().map(line -> line(line, skipped)).toList(),
                Math.max(a.size(), b.size()) > MAX_LINES
                        || lines.stream().anyMatch(line -> line.length() > MAX_LINE_CHARS));
    }

    private static int same(List<String> a, List<String> b) {
        int count = 0;
        while (count < a.size() && count < b.size() && a.get(count).equals(b.get(count))) {
            count++;
        }
        return count;
    }

    private static Line line(String line, int skipped) {
        if (line.startsWith("@")) {
            return new Line(
                    "@",
                    LINE_NUMBER
                            .matcher(line)
                            .replaceAll(number ->
                                    String.valueOf(Integer.parseInt(number.group()) + skipped)));
        }
        return new Line(
                line.substring(0, 1), line.substring(1, Math.min(line.length(), MAX_LINE_CHARS)));
    }
}
