package io.jarnetes.benchmarks.controlplane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LargeFiguresTest {
    @Test
    void aFailedStepHasNoFigureAndFailsTheRunOnlyAtItsEnd() throws InterruptedException {
        Figures all = new Figures("");
        LargeFigures figures = new LargeFigures(all, Section.LARGEST);
        figures.time(
                "status",
                () -> {
                    throw new IllegalStateException("on purpose");
                });
        figures.time("list", () -> {});
        assertThat(all.table(Map.of())).contains("large.one.list").doesNotContain("status");
        assertThatThrownBy(figures::requireNoFailure).hasMessageEndingWith(": status");
    }
}
