package io.jarnetes.bench.report;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The outcome of a run. Each section is written at once, so that a later failure loses nothing. */
public final class Report {
    private final Map<String, Target> targets;
    private final @Nullable Path file;
    private final String conditions;
    private final PrintStream out;
    private final Set<Section> recorded = EnumSet.noneOf(Section.class);
    private final List<String> missed = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    /**
     * @param file RESULTS.md; null to only print the figures
     */
    public Report(
            Map<String, Target> targets, @Nullable Path file, String conditions, PrintStream out) {
        this.targets = targets;
        this.file = file;
        this.conditions = conditions;
        this.out = out;
    }

    /** Judges, prints and writes a section, unless this run has recorded it already. */
    public synchronized void record(Section section, String method, Figures figures, boolean failed)
            throws IOException {
        if (!recorded.add(section)) {
            return;
        }
        missed.addAll(figures.missed(targets));
        if (failed) {
            failures.add(section.command());
        }
        String table = figures.table(targets);
        out.println("== " + section.heading() + (failed ? ": FAILED" : "") + "\n" + table);
        if (file != null) {
            Page page = new Page(Files.exists(file) ? Files.readString(file) : "");
            page.put(section, conditions, method.strip() + "\n\n" + table, failed);
            Files.writeString(file, page.text());
        }
    }

    /** Prints what went wrong. Returns the exit status: 2 for a failure, 1 for a checked miss. */
    public synchronized int finish(boolean check) {
        missed.forEach(name -> out.println("MISSED: " + name));
        failures.forEach(command -> out.println("FAILED: " + command));
        if (!failures.isEmpty()) {
            return 2;
        }
        return check && !missed.isEmpty() ? 1 : 0;
    }
}
