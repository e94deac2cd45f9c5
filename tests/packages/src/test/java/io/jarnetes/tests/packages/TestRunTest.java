package io.jarnetes.tests.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How {@code hack/test} chooses, runs and counts its jobs, in a small project. */
@Tag("scripts")
class TestRunTest {

    private static final Path HACK = Checkout.path("hack");

    @TempDir Path dir;

    @BeforeEach
    void createProject() throws IOException {
        write("pom.xml", "<module>low</module>\n<module>middle</module>\n<module>high</module>\n");
        module("low", "library");
        module("middle", "low");
        module("high", "middle");
        Tools.Result result =
                run(
                        """
                        mkdir hack && cp -r %1$s/test %1$s/lib hack && git init -q && git add --all &&
                        git -c user.name=test -c user.email=test -c commit.gpgsign=false commit -q -m test
                        """
                                .formatted(HACK));
        assertThat(result.status()).as(result.output()).isZero();
    }

    private void module(String name, String uses) throws IOException {
        write(
                name + "/pom.xml",
                "  <artifactId>%s</artifactId>\n      <artifactId>%s</artifactId>\n"
                        .formatted(name, uses));
        write(name + "/src/test/java/ATest.java", "");
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(dir.resolve(file).getParent());
        Files.writeString(dir.resolve(file), text);
    }

    private Tools.Result run(String script) {
        return Tools.of(Map.of()).run("cd " + dir + "\n" + script);
    }

    private List<String> affected() {
        return run("hack/test --list --changed | awk 'NF { print $2 }'").output().lines().toList();
    }

    private Tools.Result runJobs(String jobs) {
        return run(
                """
                . hack/lib/jobs; . hack/lib/suites; begin_jobs "$PWD/jobs"
                %s
                finish_jobs 2; print_totals "$(failed_jobs)"
                """
                        .formatted(jobs));
    }

    @Test
    void aChangeAffectsItsModuleAndAllThatUseIt() throws IOException {
        assertThat(affected()).isEmpty();
        write("middle/src/test/java/ATest.java", "changed");
        assertThat(affected()).containsExactly("middle");
        write("middle/src/main/java/New.java", "");
        assertThat(affected()).containsExactlyInAnyOrder("middle", "high");
        run("git checkout -q . && git clean -qfd");
        write("low/src/main/java/New.java", "");
        assertThat(affected()).containsExactlyInAnyOrder("low", "middle", "high");
    }

    @Test
    void aChangedScriptAffectsEverything() throws IOException {
        write("hack/lib/new", "");
        assertThat(affected()).containsExactlyInAnyOrder("low", "middle", "high");
    }

    @Test
    void aTagWithoutASuiteIsRefused() throws IOException {
        // In one piece, this would count as a tag of our own tests.
        write("high/src/test/java/ATest.java", "@" + "Tag(\"forgotten\")");
        Tools.Result result = run("hack/test --list");
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output()).contains("the tests of high with the tag \"forgotten\"");
    }

    /** The two ends of the pipe only open together. */
    @Test
    void jobsRunSideBySideAndAfterThoseThatTheyNeed() {
        Tools.Result result =
                runJobs(
                        """
                        mkfifo pipe
                        add_job last 'reader absent?' cmp pom.xml copy
                        add_job reader '' dd if=pipe of=copy
                        add_job writer '' dd if=pom.xml of=pipe
                        """);
        assertThat(result.status()).as(result.output()).isZero();
        assertThat(result.output()).contains("ok     last");
    }

    @Test
    void aJobThatNeedsQuietWaitsForAllOthers() {
        Tools.Result result =
                runJobs(
                        """
                        add_job first '' true
                        add_job second first true
                        add_job lesson quiet test -f jobs/second/status
                        """);
        assertThat(result.status()).as(result.output()).isZero();
    }

    @Test
    void quietJobsRunOnlyBesideEachOther() {
        Tools.Result result =
                runJobs(
                        """
                        mkfifo pipe
                        add_job reader quiet dd if=pipe of=copy
                        add_job loud '' test -f jobs/writer/status
                        add_job writer quiet dd if=pom.xml of=pipe
                        """);
        assertThat(result.status()).as(result.output()).isZero();
    }

    @Test
    void aFailedJobFailsTheRunAndTheJobsThatNeedIt() {
        Tools.Result result =
                runJobs(
                        """
                        add_job build '' sh -c 'echo the reason; exit 3'
                        add_job tests build touch ran
                        add_job other 'build?' true
                        """);
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output())
                .contains("the reason", "ok     other", "failed jobs: build tests\n")
                .endsWith("0 passed, 1 failed, 0 skipped\n");
        assertThat(dir.resolve("ran")).doesNotExist();
    }

    @Test
    void theLastLinesCountTestsAndCasesThatWereLeftOut() throws IOException {
        write("TEST-a.xml", "<testsuite tests=\"10\" skipped=\"1\" failures=\"2\" errors=\"1\">\n");
        write("left-out", "3 ways\n4 lessons\n");
        Tools.Result result =
                runJobs("for j in a b; do add_job $j '' cp TEST-a.xml left-out jobs/$j; done");
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output())
                .endsWith(
                        """
                        the sample left out 14 cases; --sample all runs them
                        12 passed, 6 failed, 2 skipped
                        """);
    }
}
