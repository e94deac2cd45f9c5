package io.jarnetes.inspect.salvage;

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
                    "Lost revisions: %d, so objects may be missing."
                            .formatted(report.lostRevisions()));
        }
        if (report.compacted() > 0) {
            lines.add(
                    "The history before revision %d was compacted, and may have gaps."
                            .formatted(report.compacted()));
        }
        lines.addAll(marked(store));
        return lines;
    }

    private static String found(Report report) {
        String sources =
                new TreeMap<>(report.values())
                        .entrySet().stream()
                                .map(each -> Marks.source(each.getKey()) + " " + each.getValue())
                                .collect(Collectors.joining(", "));
        return "Values by source: %s. Uncertain: %d.".formatted(sources, report.uncertain());
    }

    private static String unreadable(Report report) {
        boolean hasWal = report.walEntries() + report.unreadableWalBytes() > 0;
        return "Unreadable: %d of %d pages%s."
                .formatted(
                        report.unreadablePages(),
                        report.pages(),
                        hasWal
                                ? ", and %d bytes of the WAL".formatted(report.unreadableWalBytes())
                                : ". No WAL was read");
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
