package io.jarnetes.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportTest {
    private final Path file;

    ReportTest(@TempDir Path folder) {
        file = folder.resolve("RESULTS.md");
    }

    private Report report(String machine, String commit) {
        return new Report(
                Target.parse("etcdctl.get\t2\t1\tless\netcdctl.get.tls\t2\t1\tless"),
                file,
                new Origin(machine, "at commit " + commit + "."),
                new PrintStream(OutputStream.nullOutputStream()));
    }

    /** Figures with 100 ms on the other side. */
    private static Figures figures(double ours, String... names) {
        Figures figures = new Figures("peer");
        for (String name : names) {
            figures.add(name, "ms", true, ours);
            figures.add(name, "ms", false, 100);
        }
        return figures;
    }

    private Report run(String machine, Section section, String name, double ours)
            throws IOException {
        Report report = report(machine, "of " + name);
        report.record(section, "How it was measured.", figures(ours, name), false);
        return report;
    }

    private Report headline(double ours, Section... failing) throws IOException {
        Report report = report("a laptop", "abc");
        Figures all =
                figures(
                        ours,
                        "startup.fresh",
                        "idle.up.rss",
                        "pods.three.rate",
                        "pods.rate",
                        "definitions.restart.served",
                        "etcdctl.get.tls",
                        "go.put.rate",
                        "cluster.failover",
                        "cluster.three.rss",
                        "network.renew.rate");
        for (Section section : Headline.sections()) {
            report.record(section, "", all, List.of(failing).contains(section));
        }
        report.recordHeadline();
        return report;
    }

    private String headlineText() throws IOException {
        return Files.readString(file).split("The tables below", 2)[0];
    }

    @Test
    void theHeadlineNamesItsRunAndShowsMisses() throws IOException {
        assertThat(headline(300).finish(false)).isZero();
        assertThat(headlineText())
                .contains(
                        "| Time for one call of etcdctl | 300 ms | 100 ms | peer | 3.00 | MISSED, worse |",
                        "one run of `hack/bench headline` on a laptop, at commit abc.");
    }

    @Test
    void theRunOfAnAreaLeavesTheHeadlineAlone() throws IOException {
        run("a server", Section.ETCDCTL, "etcdctl.get.tls", 77);
        assertThat(headlineText()).contains("hasn't been run").doesNotContain("77");
        headline(300);
        String before = headlineText();
        run("a server", Section.ETCDCTL, "etcdctl.get.tls", 77);
        assertThat(headlineText()).isEqualTo(before);
        assertThat(file).content().contains("| `etcdctl.get.tls` | ms | 77.0 |");
    }

    @Test
    void aFailedRowOfTheHeadlineKeepsNoEarlierFigure() throws IOException {
        headline(300);
        assertThat(headline(50, Section.ETCDCTL).finish(false)).isEqualTo(2);
        assertThat(headlineText())
                .doesNotContain("300 ms")
                .contains("control plane | 50.0 ms |", "of etcdctl | none |")
                .containsOnlyOnce("the measurement failed");
    }

    @Test
    void aHeadlineThatLacksAFigureFails() throws IOException {
        Report report = run("a laptop", Section.ETCDCTL, "etcdctl.get", 90);
        report.recordHeadline();
        assertThat(report.finish(false)).isEqualTo(2);
    }

    @Test
    void eachMachineIsDescribedOnceAndEachSectionNamesItsCommit() throws IOException {
        run("a laptop", Section.ETCDCTL, "etcdctl.get", 300);
        run("a server", Section.STARTUP, "startup.fresh", 25);
        run("a server", Section.IDLE, "idle.up", 25);
        assertThat(Files.readString(file))
                .containsOnlyOnce(": a server.")
                .containsSubsequence(
                        "`worse` (1 in all)",
                        "`MISSED` (1)",
                        "- Machine 1: a server.\n- Machine 2: a laptop.\n",
                        "`hack/bench startup` on machine 1, at commit of startup.fresh.\n",
                        "`hack/bench idle` on machine 1, at commit of idle.up.\n",
                        "`hack/bench etcdctl` on machine 2, at commit of etcdctl.get.\n");
    }

    @Test
    void aSectionIsReplacedInItsPlace() throws IOException {
        run("a laptop", Section.ETCDCTL, "etcdctl.get", 300);
        run("a server", Section.STARTUP, "startup.fresh", 25);
        Report last = run("a server", Section.ETCDCTL, "etcdctl.get", 90);
        assertThat(last.finish(true)).isZero();
        assertThat(Files.readString(file))
                .doesNotContain("laptop", "| MISSED")
                .containsSubsequence(
                        "## Start-up", "`startup.fresh`", "## etcdctl", "`etcdctl.get`");
    }

    @Test
    void aMissFailsOnlyACheck() throws IOException {
        Report report = run("a laptop", Section.ETCDCTL, "etcdctl.get", 300);
        assertThat(report.finish(false)).isZero();
        assertThat(report.finish(true)).isOne();
    }

    @Test
    void aFailureIsNamedAndLeavesFinishedSections() throws IOException {
        Report report = run("a laptop", Section.STARTUP, "startup.fresh", 25);
        report.record(Section.STARTUP, "", new Figures(""), true);
        report.record(Section.IDLE, "", new Figures(""), true);
        assertThat(report.finish(false)).isEqualTo(2);
        assertThat(Files.readString(file))
                .contains("`startup.fresh`", "not measured:** When nothing happens;")
                .containsOnlyOnce("The measurement failed");
    }

    @Test
    void theCommittedSummaryFollowsFromItsSections() throws IOException {
        String text = Files.readString(Path.of("RESULTS.md"));
        assertThat(new Page(text).text()).isEqualTo(text);
    }
}
