package io.jarnetes.tests.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How {@code hack/conformance} selects and counts specs, and what it refuses. No cluster runs. */
@Tag("packages")
class ConformanceRunTest {

    private static final Path HACK = Checkout.path("hack");

    @TempDir Path dir;

    @BeforeEach
    void writeResults() throws IOException {
        Files.writeString(
                dir.resolve("specs.txt"),
                """
                [sig-apps] good
                [sig-apps] mended
                [sig-apps] slow
                [sig-node] never started
                [sig-node] skips itself
                """);
        Files.writeString(
                dir.resolve("results.tsv"),
                """
                [sig-apps] good\tpassed\t1\ta.log
                [sig-apps] mended\tfailed\t1\ta.log
                [sig-apps] slow\ttimedout\t1\ta.log
                [sig-apps] of another suite\tpassed\t1\ta.log
                [sig-node] skips itself\tskipped\t1\tb.log
                [sig-apps] mended\tpassed\t1\tb.log
                """);
    }

    private Tools.Result run(String script) {
        return Tools.of(Map.of("HACK", HACK.toString(), "DIR", dir.toString()))
                .run("cd \"$DIR\"; . \"$HACK/lib/test/specs\"; " + script);
    }

    private Tools.Result conformance(String arguments) {
        return run("\"$HACK/conformance\" --results . " + arguments);
    }

    @Test
    void eachSpecCountsOnceWithItsLastResult() {
        Tools.Result result = conformance("--count");
        assertThat(result.output())
                .isEqualToNormalizingWhitespace(
                        """
                        timedout: [sig-apps] slow (a.log)
                        skipped: [sig-node] skips itself (b.log)
                        SIG  specs passed at first try failed not run
                        apps     3      2            1      1       0
                        node     2      0            0      0       2
                        all      5      2            1      1       2
                        """);
        assertThat(result.status()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"--focus apps --skip slow, 0", "--focus never, 1", "--focus itself, 1"})
    void itSucceedsOnlyIfAllSelectedSpecsHavePassed(String selection, int status) {
        assertThat(conformance("--count " + selection).status()).isEqualTo(status);
    }

    @Test
    void onlySpecsThatStartedHaveAnOutcome() throws IOException {
        Files.writeString(
                dir.resolve("report.json"),
                """
                [{"SpecReports": [
                  {"LeafNodeType": "SynchronizedBeforeSuite", "State": "passed"},
                  {"LeafNodeType": "It", "State": "skipped", "LeafNodeText": "not selected"},
                  {"LeafNodeType": "It", "State": "skipped", "LeafNodeText": "needs more",
                   "RunTime": 0, "Failure": {"Message": "too few nodes"}},
                  {"LeafNodeType": "It", "State": "failed", "LeafNodeText": "runs",
                   "RunTime": 2100000000, "ContainerHierarchyTexts": ["[sig-apps]", "Job"]}]}]
                """);
        assertThat(run("outcomes log id < report.json").output().lines())
                .containsExactly(
                        "needs more\tskipped\t0\tlog\tid",
                        "[sig-apps] Job runs\tfailed\t2\tlog\tid");
    }

    @Test
    void eachSpecIsInExactlyOneBatch() throws IOException {
        List<String> names =
                IntStream.range(0, 40)
                        .mapToObj(i -> (i % 9 == 0 ? "[Slow]" : "[sig-a]") + " (root,0644) " + i)
                        .toList();
        Files.write(dir.resolve("names"), names);
        List<String> batches = run("batches 3 < names").output().lines().toList();
        for (String name : names) {
            assertThat(batches).filteredOn(("Kubernetes e2e suite " + name)::matches).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'', name the program e2e.test",
        "specs.txt, specs.txt: not an executable file",
        "--parallel 0, --parallel 0: must be from 1 to 99",
        "--images none.tar, --images none.tar: not a readable file",
        "--focus [, --focus [: not a regular expression",
        "--skip, --skip needs a value",
        "--fast, unknown option --fast",
        "--count --focus nothing, --focus and --skip leave no spec",
        "--count --results empty, empty has no results"
    })
    void badArgumentsAreRefused(String arguments, String error) {
        Tools.Result result = conformance(arguments);
        assertThat(result.output()).contains(error).hasLineCount(1);
        assertThat(result.status()).isEqualTo(2);
    }
}
