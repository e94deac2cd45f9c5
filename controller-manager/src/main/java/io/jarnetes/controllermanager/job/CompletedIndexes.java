package io.jarnetes.controllermanager.job;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The text of a Job's {@code status.completedIndexes}: {@code 0-2,5}. */
final class CompletedIndexes {

    private static final Pattern RANGE = Pattern.compile("(\\d{1,9})(?:-(\\d{1,9}))?");

    private CompletedIndexes() {}

    /**
     * @param completions indexes from this one on are dropped, because the Job was made smaller
     */
    static SortedSet<Integer> parse(String text, int completions) {
        SortedSet<Integer> indexes = new TreeSet<>();
        for (Range range : ranges(text, completions)) {
            IntStream.range(range.first(), range.end()).forEach(indexes::add);
        }
        return indexes;
    }

    /** The indexes from {@code first} up to, but without, {@code end}; never empty. */
    record Range(int first, int end) {}

    /** As {@link #parse}, for a text that may name far more indexes than fit into memory. */
    static List<Range> ranges(String text, int completions) {
        List<Range> ranges = new ArrayList<>();
        for (String range : text.split(",")) {
            Matcher parts = RANGE.matcher(range);
            if (!parts.matches()) {
                // Somebody else wrote this part; the readable parts still count.
                continue;
            }
            int first = Integer.parseInt(parts.group(1));
            String end = parts.group(2);
            int last = end == null ? first : Integer.parseInt(end);
            if (first <= last && first < completions) {
                ranges.add(new Range(first, Math.min(last + 1, completions)));
            }
        }
        return ranges;
    }

    static String text(Set<Integer> sorted) {
        StringBuilder text = new StringBuilder();
        int start = -2;
        int last = -2;
        for (int index : sorted) {
            if (index != last + 1) {
                close(text, start, last);
                start = index;
            }
            last = index;
        }
        close(text, start, last);
        return text.toString();
    }

    private static void close(StringBuilder text, int start, int last) {
        if (start < 0) {
            return;
        }
        text.append(text.isEmpty() ? "" : ",").append(start);
        if (last > start) {
            text.append(last == start + 1 ? "," : "-").append(last);
        }
    }
}
