package io.jarnetes.backup.salvage;

import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A {@link Report} in a few sentences, for standard error and the console. */
public final class ReportText {
    private ReportText() {}

    public static List<String> of(SalvagedStore store) {
        Report report = store.report();
        List<String> lines = new ArrayList<>(List.of(found(report), unreadable(report)));
        lines.addAll(report.notes());
        if (report.lostRevisions() > 0) {
            lines.add(
                    "The number of lost revisions is at least %d, so objects may be missing."
                            .formatted(report.lostRevisions()));
        }
        if (report.compacted() > 0) {
            lines.add(
                    "The history before revision %d was compacted, and may have gaps."
                            .formatted(report.compacted()));
        }
        if (!hasWal(report) && report.compacted() + report.unreadablePages() > 0) {
            lines.add("If you have the member's data directory, name that: its WAL may have more.");
        }
        lines.addAll(marked(store));
        return lines;
    }

    private static String found(Report report) {
        String sources =
                new TreeMap<>(report.values())
                        .entrySet().stream()
                                .map(each -> each.getKey().label() + " " + each.getValue())
                                .collect(Collectors.joining(", "));
        return "Values by source: %s. Uncertain: %d.".formatted(sources, report.uncertain());
    }

    private static boolean hasWal(Report report) {
        return report.walEntries() + report.unreadableWalBytes() > 0;
    }

    private static String unreadable(Report report) {
        String pages = "%d of %d pages".formatted(report.unreadablePages(), report.pages());
        String bytes = report.unreadableWalBytes() + " bytes of the WAL";
        if (!hasWal(report)) {
            return "Unreadable: %s. No WAL was read.".formatted(pages);
        }
        return report.pages() == 0
                ? "Unreadable: %s. No database was read.".formatted(bytes)
                : "Unreadable: %s, and %s.".formatted(pages, bytes);
    }

    /** A sentence for each mark that current keys have. */
    private static List<String> marked(SalvagedStore store) {
        Map<String, Integer> counts = new TreeMap<>();
        Map<String, String> examples = new HashMap<>();
        store.keys(
                "",
                0,
                pair -> {
                    for (String mark : Objects.requireNonNull(Marks.of(store, pair)).warnings()) {
                        counts.merge(mark, 1, Integer::sum);
                        examples.computeIfAbsent(mark, _ -> GoQuote.ofBytes(pair.key()));
                    }
                });
        return counts.entrySet().stream()
                .map(each ->
                        "Current keys marked \"%s\": %d, such as %s."
                                .formatted(
                                        each.getKey(),
                                        each.getValue(),
                                        examples.get(each.getKey())))
                .toList();
    }
}
