package io.jarnetes.backup.registry;

import io.jarnetes.backup.usage.Usage;
import io.jarnetes.backup.usage.Usage.Row;
import io.jarnetes.text.Humanize;
import java.util.ArrayList;
import java.util.List;

/** The tables of {@code registry du}, each with its heading as the first row. */
final class UsageText {
    private static final List<String> PARTS_HEADING =
            List.of("PART", "SIZE", "SHARE", "WHAT IT IS");

    private UsageText() {}

    static List<List<List<String>>> tables(Usage usage) {
        Long unknown = usage.parts().unknown();
        return List.of(
                unknown == null ? parts(usage) : salvagedParts(usage.parts(), unknown),
                rows("TYPE", usage.types()),
                rows("NAMESPACE", usage.namespaces()),
                rows("LARGEST KEYS", usage.keys()),
                rewritten(usage.rewritten()));
    }

    private static List<List<String>> parts(Usage usage) {
        Usage.Parts parts = usage.parts();
        long total = parts.total();
        String since =
                usage.compacted() == 0 ? "never compacted" : "since revision " + usage.compacted();
        return List.of(
                PARTS_HEADING,
                part(
                        "current",
                        parts.current(),
                        total,
                        "keys and values at revision " + usage.revision()),
                part(
                        "history",
                        parts.history(),
                        total,
                        "older values, %s; `etcdctl compact` frees them".formatted(since)),
                part(
                        "overhead",
                        parts.overhead(),
                        total,
                        "headers and gaps in used pages; leases, members and users"),
                part("free", parts.free(), total, "free pages; `etcdctl defrag` returns them"),
                part("total", total, total, "the database, which etcd's quota limits"));
    }

    /** Gives no advice to compact or defragment, which would destroy what can be salvaged. */
    private static List<List<String>> salvagedParts(Usage.Parts parts, long unknown) {
        long total = parts.total();
        return List.of(
                PARTS_HEADING,
                part("current", parts.current(), total, "the newest values that were found"),
                part("history", parts.history(), total, "older values that were found"),
                part("unknown", unknown, total, "overhead, free pages and unreadable pages"),
                part("total", total, total, "what was read"));
    }

    private static List<String> part(String name, long bytes, long total, String meaning) {
        long percent = Math.round(100.0 * bytes / Math.max(1, total));
        return List.of(name, Humanize.bytes(bytes), percent + "%", meaning);
    }

    private static List<List<String>> rows(String heading, Usage.Rows rows) {
        List<List<String>> table = new ArrayList<>();
        table.add(List.of("CURRENT", "HISTORY", "KEYS", heading));
        rows.largest().forEach(row -> table.add(row(row, "(none)")));
        if (rows.rest().bytes() > 0) {
            table.add(row(rows.rest(), "(all others)"));
        }
        return table;
    }

    private static List<String> row(Row row, String unnamed) {
        return List.of(
                Humanize.bytes(row.current()),
                Humanize.bytes(row.history()),
                String.valueOf(row.keys()),
                row.name().isEmpty() ? unnamed : row.name());
    }

    private static List<List<String>> rewritten(List<Usage.Rewritten> keys) {
        List<List<String>> table = new ArrayList<>();
        table.add(List.of("WRITES", "VERSION", "HISTORY", "BY", "MOST REWRITTEN KEYS"));
        for (Usage.Rewritten key : keys) {
            table.add(
                    List.of(
                            String.valueOf(key.writes()),
                            key.version() == 0 ? "deleted" : String.valueOf(key.version()),
                            Humanize.bytes(key.history()),
                            key.by().isEmpty() ? "-" : String.join(",", key.by()),
                            key.key()));
        }
        return table;
    }
}
