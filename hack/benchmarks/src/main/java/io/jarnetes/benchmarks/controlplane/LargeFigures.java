package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Progress;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The figures of a long run. Each is printed at once, and a step that fails doesn't end the run.
 */
final class LargeFigures {
    private final Figures figures;
    private final String prefix;
    private final List<String> failed = new ArrayList<>();

    interface Step {
        void run() throws IOException, InterruptedException;
    }

    LargeFigures(Figures figures, Section section) {
        this.figures = figures;
        prefix = section.area() + "." + section.part() + ".";
    }

    /** One side of a comparison with upstream. */
    void side(String name, String unit, boolean our, double value) {
        add(figures, name, unit, our, value);
    }

    void alone(String name, String unit, double value) {
        add(figures.besideItself(""), name, unit, true, value);
    }

    void beside(String name, String unit, double value, String baseline, double other) {
        add(figures.besideItself(baseline), name, unit, true, value);
        figures.add(prefix + name, unit, false, other);
    }

    private void add(Figures view, String name, String unit, boolean our, double value) {
        Progress.say(
                "%s%s%s: %,.1f %s".formatted(prefix, name, our ? "" : " of upstream", value, unit));
        view.add(prefix + name, unit, our, value);
    }

    void attempt(String name, Step step) throws InterruptedException {
        try {
            step.run();
        } catch (IOException | RuntimeException e) {
            Progress.fail(prefix + name, e);
            failed.add(name);
        }
    }

    void time(String name, Step step) throws InterruptedException {
        Progress.say(prefix + name + " begins");
        attempt(
                name,
                () -> {
                    long began = System.nanoTime();
                    step.run();
                    alone(name, "s", Processes.millisSince(began) / 1e3);
                });
    }

    void requireNoFailure() throws IOException {
        if (!failed.isEmpty()) {
            throw new IOException("these steps have failed: " + String.join(", ", failed));
        }
    }
}
