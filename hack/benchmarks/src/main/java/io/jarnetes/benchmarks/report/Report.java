package io.jarnetes.benchmarks.report;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The outcome of a run. Each section is written at once, so that a later failure loses nothing. */
public final class Report {
    private final Map<String, Target> targets;
    private final @Nullable Path file;
    private final Origin origin;
    private final PrintStream out;
    private final Set<Section> recorded = EnumSet.noneOf(Section.class);
    private final Map<Section, String> completeTables = new EnumMap<>(Section.class);
    private final List<String> missed = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    /**
     * @param file RESULTS.md; null to only print the figures
     */
    public Report(
            Map<String, Target> targets, @Nullable Path file, Origin origin, PrintStream out) {
        this.targets = targets;
        this.file = file;
        this.origin = origin;
        this.out = out;
    }

    /** Judges, prints and writes a section, unless this run has recorded it already. */
    public synchronized void record(Section section, String method, Figures figures, boolean failed)
            throws IOException {
        if (!recorded.add(section)) {
            return;
        }
        missed.addAll(figures.missed(targets));
        String table = figures.table(targets);
        if (failed) {
            failures.add(section.command());
        } else {
            completeTables.put(section, table);
        }
        out.println("== " + section.heading() + (failed ? ": FAILED" : "") + "\n" + table);
        edit(page -> page.put(section, origin, method.strip() + "\n\n" + table, failed));
    }

    /** Prints and writes the headline table. It has only figures that this run has recorded. */
    public synchronized void recordHeadline() throws IOException {
        if (!Headline.isComplete(completeTables)) {
            failures.add(Headline.COMMAND);
        }
        String text = Headline.text(origin, completeTables);
        out.println("== The headline\n" + text);
        edit(page -> page.putHeadline(text));
    }

    private void edit(Consumer<Page> change) throws IOException {
        if (file != null) {
            Page page = new Page(Files.exists(file) ? Files.readString(file) : "");
            change.accept(page);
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
