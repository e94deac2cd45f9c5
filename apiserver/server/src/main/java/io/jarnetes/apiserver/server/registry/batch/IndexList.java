package io.jarnetes.apiserver.server.registry.batch;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.text.GoQuote;
import org.jspecify.annotations.Nullable;

/**
 * A list of indexes such as {@code 0,2-4,7}.
 *
 * @param total the number of indexes; 0 if the list is malformed
 * @param complaint why it is malformed, in upstream's words; null if it isn't
 */
record IndexList(long total, @Nullable String complaint) {

    /** Checks the list in the field with this name, and returns its {@link #total}. */
    static long validate(Field parent, String name, long completions) {
        IndexList list = parse(parent.at(name).text(), completions);
        if (list.complaint != null) {
            parent.at(name).invalid("error parsing " + name + ": " + list.complaint);
        }
        return list.total;
    }

    /**
     * @param completions all indexes must be smaller
     */
    static IndexList parse(String text, long completions) {
        if (text.isEmpty()) {
            return new IndexList(0, null);
        }
        long total = 0;
        long last = -1;
        for (String fragment : text.split(",", -1)) {
            String[] limits = fragment.split("-", -1);
            if (limits.length > 2) {
                return wrong(
                        "the fragment "
                                + GoQuote.of(fragment)
                                + " violates the requirement that an index interval can have at"
                                + " most two parts separated by '-'");
            }
            for (String limit : limits) {
                String complaint = complaint(limit, completions);
                if (complaint != null) {
                    return wrong(complaint);
                }
            }
            long first = Long.parseLong(limits[0]);
            long end = Long.parseLong(limits[limits.length - 1]);
            if (limits.length == 2 && first >= end) {
                return wrong(order(first, end));
            }
            if (total > 0 && last >= first) {
                return wrong(order(last, first));
            }
            total += end - first + 1;
            last = end;
        }
        return new IndexList(total, null);
    }

    /** The first index that is in both lists; malformed intervals are skipped. */
    static @Nullable Long firstShared(String one, String other, long completions) {
        for (String left : one.split(",", -1)) {
            for (String right : other.split(",", -1)) {
                boolean readable =
                        !left.isEmpty()
                                && !right.isEmpty()
                                && parse(left, completions).complaint == null
                                && parse(right, completions).complaint == null;
                if (readable && first(left) <= last(right) && first(right) <= last(left)) {
                    return Math.max(first(left), first(right));
                }
            }
        }
        return null;
    }

    private static long first(String interval) {
        return Long.parseLong(interval.split("-", -1)[0]);
    }

    private static long last(String interval) {
        String[] limits = interval.split("-", -1);
        return Long.parseLong(limits[limits.length - 1]);
    }

    private static @Nullable String complaint(String limit, long completions) {
        if (!limit.matches("\\+?[0-9]{1,18}")) {
            return "cannot convert string to integer for index: " + GoQuote.of(limit);
        }
        return Long.parseLong(limit) >= completions
                ? "too large index: " + GoQuote.of(limit)
                : null;
    }

    private static String order(long previous, long current) {
        return "non-increasing order, previous: " + previous + ", current: " + current;
    }

    private static IndexList wrong(String complaint) {
        return new IndexList(0, complaint);
    }
}
