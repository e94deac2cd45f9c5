package io.jarnetes.benchmarks.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionsTest {
    private static Options parse(String line) {
        return new Options(List.of(line.split(" ")));
    }

    @Test
    void areasAndPartsChooseSections() {
        assertThat(new Options(List.of("--check")).sections())
                .containsExactlyElementsOf(
                        EnumSet.complementOf(
                                EnumSet.of(
                                        Section.PODS_WITH_THREE,
                                        Section.MANY_NODES,
                                        Section.MAXIMUM,
                                        Section.DEPLOYMENT,
                                        Section.CHURN,
                                        Section.LARGE_BESIDE_UPSTREAM,
                                        Section.LARGEST,
                                        Section.LARGE_WITH_THREE)));
        assertThat(parse("cluster fail --check one").sections())
                .containsExactly(Section.WRITES, Section.FAILOVER);
        assertThat(parse("pods,idle").areas()).containsExactly("pods", "idle");
        assertThat(parse("apiserver --objects 100").sections()).hasSize(3);
        for (Section section : Section.published()) {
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
    void somePartsAreMeasuredOnlyIfNamed() {
        assertThat(parse("pods").sections()).containsExactly(Section.PODS);
        assertThat(parse("large").sections())
                .containsExactly(
                        Section.LARGE_BESIDE_UPSTREAM, Section.LARGEST, Section.LARGE_WITH_THREE);
        assertThat(parse("large max --java-options -XX:+UseParallelGC").javaOptions())
                .isEqualTo("-XX:+UseParallelGC");
    }

    @Test
    void onlyHeadlineReplacesTheHeadline() {
        Options options = parse("headline --check");
        assertThat(options.headline()).isTrue();
        assertThat(options.sections())
                .contains(Section.PODS_WITH_THREE, Section.PODS)
                .doesNotContain(Section.SCHEDULER);
        assertThat(parse("--check").headline()).isFalse();
    }

    @Test
    void aPeerIsAFolderWithAllThreeServers(@TempDir Path folder) throws IOException {
        List<String> args = List.of("headline", "--peer", folder.toString());
        createProgram(folder.resolve("kube-apiserver"));
        createProgram(folder.resolve("kube-controller-manager"));
        assertThatThrownBy(() -> new Options(args)).hasMessageContaining("with kube-scheduler");
        createProgram(folder.resolve("kube-scheduler"));
        assertThat(new Options(args).peer()).contains(folder);
    }

    private static void createProgram(Path file) throws IOException {
        assertThat(Files.createFile(file).toFile().setExecutable(true)).isTrue();
    }

    @Test
    void flagsChooseSizes() {
        assertThat(parse("startup --runs 9").number("--runs", 5)).isEqualTo(9);
        assertThat(parse("idle").size("full", "short", "smoke")).isEqualTo("full");
        assertThat(parse("--short").size("full", "short", "smoke")).isEqualTo("short");
    }

    @ParameterizedTest
    @CsvSource({
        "nothing,areas: startup idle",
        "--against,needs a value",
        "idle --against HEAD,takes no idle",
        "storage one,parts of storage: large",
        "headline --short,fixed sections and sizes",
        "headline --runs 1,fixed sections and sizes",
        "idle headline,fixed sections and sizes",
        "pods one,parts of pods: three",
        "large --java-options -Xss1m,only for `large max`",
        "idle --fast,unknown argument --fast",
        "startup --runs,needs a value",
        "startup --runs x,from 1 to",
        "apiserver --objects 99,from 100 to",
        "scheduler --pods 1200,multiple of 500",
        "apiserver --peer src,a folder with kube-apiserver"
    })
    void mistakesAreExplained(String line, String message) {
        assertThatThrownBy(() -> parse(line)).hasMessageContaining(message);
    }
}
