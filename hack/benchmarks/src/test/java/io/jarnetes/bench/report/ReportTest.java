package io.jarnetes.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportTest {
    private final Path file;

    ReportTest(@TempDir Path folder) {
        file = folder.resolve("RESULTS.md");
    }

    /** A run that measures one figure, with 100 ms on the other side. */
    private Report run(String machine, Section section, String name, double ours)
            throws IOException {
        Report report =
                new Report(
                        Target.parse("etcdctl.get\t2\t1\tless"),
                        file,
                        machine,
                        new PrintStream(OutputStream.nullOutputStream()));
        Figures figures = new Figures("peer");
        figures.add(name, "ms", true, ours);
        figures.add(name, "ms", false, 100);
        report.record(section, "How it was measured.", figures, false);
        return report;
    }

    @Test
    void theSummaryHasTenRowsAndCoversEarlierRuns() throws IOException {
        run("a laptop.", Section.ETCDCTL, "etcdctl.get", 300);
        run("a server.", Section.STARTUP, "startup.fresh", 25);
        String summary = Files.readString(file).split("\n## ", 2)[0];
        assertThat(summary).contains("`worse` (1 in all)", "`MISSED` (1)");
        assertThat(summary.lines().filter(line -> line.startsWith("| ")).skip(1))
                .hasSize(10)
                .contains(
                        "| Time for one call of etcdctl | 300 ms | 100 ms | peer |",
                        "| Memory of one etcd member | no full run | no full run | none |");
    }

    @Test
    void aShortRunStaysOutOfTheSummary() throws IOException {
        run("a laptop. This was a run with `--short`.", Section.ETCDCTL, "etcdctl.get", 300);
        assertThat(file)
                .content()
                .contains("of etcdctl | no full run |", "| `etcdctl.get` | ms | 300 |");
    }

    @Test
    void eachRunIsDescribedOnceAndKeepsItsSections() throws IOException {
        run("a laptop.", Section.ETCDCTL, "etcdctl.get", 300);
        run("a server.", Section.STARTUP, "startup.fresh", 25);
        run("a server.", Section.IDLE, "idle.up", 25);
        assertThat(Files.readString(file))
                .containsOnlyOnce("a server.")
                .containsSubsequence(
                        "- Run 1: a server.\n- Run 2: a laptop.\n",
                        "`hack/bench startup`, run 1.",
                        "`hack/bench idle`, run 1.",
                        "`hack/bench etcdctl`, run 2.");
    }

    @Test
    void aSectionIsReplacedInItsPlace() throws IOException {
        run("a laptop.", Section.ETCDCTL, "etcdctl.get", 300);
        run("a server.", Section.STARTUP, "startup.fresh", 25);
        Report last = run("a server.", Section.ETCDCTL, "etcdctl.get", 90);
        assertThat(last.finish(true)).isZero();
        assertThat(Files.readString(file))
                .doesNotContain("laptop", "| MISSED")
                .containsSubsequence(
                        "## Start-up", "`startup.fresh`", "## etcdctl", "`etcdctl.get`");
    }

    @Test
    void aMissFailsOnlyACheck() throws IOException {
        Report report = run("a laptop.", Section.ETCDCTL, "etcdctl.get", 300);
        assertThat(report.finish(false)).isZero();
        assertThat(report.finish(true)).isOne();
    }

    @Test
    void aFailureIsNamedAndLeavesFinishedSections() throws IOException {
        Report report = run("a laptop.", Section.STARTUP, "startup.fresh", 25);
        report.record(Section.STARTUP, "", new Figures(""), true);
        report.record(Section.IDLE, "", new Figures(""), true);
        assertThat(report.finish(false)).isEqualTo(2);
        assertThat(Files.readString(file))
                .contains(
                        "`startup.fresh`",
                        "not measured:** The first Deployment; When nothing happens;")
                .containsOnlyOnce("The measurement failed");
    }

    @Test
    void theCommittedSummaryFollowsFromItsSections() throws IOException {
        String text = Files.readString(Path.of("RESULTS.md"));
        assertThat(new Page(text).text()).isEqualTo(text);
    }
}
