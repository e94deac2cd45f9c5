package io.jarnetes.bench.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.bench.report.Section;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionsTest {
    private static Options parse(String line) {
        return new Options(List.of(line.split(" ")));
    }

    @Test
    void areasAndPartsChooseSections() {
        String program = ProcessHandle.current().info().command().orElseThrow();
        assertThat(new Options(List.of("--check", "--peer", program)).sections())
                .containsExactlyElementsOf(
                        EnumSet.complementOf(
                                EnumSet.of(
                                        Section.CHURN,
                                        Section.LARGE_BESIDE_UPSTREAM,
                                        Section.LARGEST,
                                        Section.LARGE_WITH_THREE)));
        assertThat(parse("cluster fail --check one").sections())
                .containsExactly(Section.WRITES, Section.FAILOVER);
        assertThat(parse("pods,idle").areas()).containsExactly("pods", "idle");
        assertThat(parse("apiserver --objects 100").sections()).hasSize(3);
        for (Section section : Section.values()) {
            assertThat(parse(section.command().replace("hack/bench ", "")).sections())
                    .containsExactly(section);
        }
    }

    @Test
    void aComparisonWithACommitIsShortAndHasItsOwnAreas() {
        Options options = parse("--against HEAD~1 --check");
        assertThat(options.areas()).containsExactly("deployment", "pods", "etcdctl", "cluster");
        assertThat(options.size("full", "short", "smoke")).isEqualTo("short");
    }

    @Test
    void flagsChooseSizes() {
        assertThat(parse("startup --runs 9").number("--runs", 5)).isEqualTo(9);
        assertThat(parse("idle").size("full", "short", "smoke")).isEqualTo("full");
        assertThat(parse("--short").size("full", "short", "smoke")).isEqualTo("short");
    }

    @ParameterizedTest
    @CsvSource({
        "nothing,areas: startup deployment idle",
        "--against,needs a value",
        "idle --against HEAD,takes no idle",
        "storage one,parts of storage: process",
        "idle --fast,unknown argument --fast",
        "startup --runs,needs a value",
        "startup --runs x,from 1 to",
        "apiserver --objects 99,from 100 to",
        "scheduler --pods 1200,multiple of 500",
        "apiserver --peer src,executable file"
    })
    void mistakesAreExplained(String line, String message) {
        assertThatThrownBy(() -> parse(line)).hasMessageContaining(message);
    }
}
