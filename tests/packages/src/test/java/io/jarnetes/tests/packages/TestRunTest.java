package io.jarnetes.tests.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.tests.support.scenarios.LongTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How {@code hack/test} chooses, runs and counts tests, in a small project below our root POM. */
@Tag("scripts")
@LongTest
class TestRunTest {

    private static final String POM =
            """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <parent>%s<relativePath>..</relativePath></parent>
              <artifactId>%s</artifactId>
              <dependencies>%s</dependencies>
            </project>
            """;

    @TempDir Path dir;

    @BeforeEach
    void createProject() throws IOException {
        String root = Files.readString(Checkout.path("pom.xml"));
        String modules = "<module>low</module>\n<module>middle</module>\n<module>high</module>\n";
        write("pom.xml", root.replaceFirst("(?s)(?<=<modules>\n).*?(?=</modules>)", modules));
        write("tests/jvm.options", Files.readString(Checkout.path("tests/jvm.options")));
        write(".gitignore", "target/\n");
        String version = root.replaceFirst("(?s).*?(<version>.*?</version>).*", "$1");
        module("low", "", version);
        module("middle", "low", version);
        module("high", "middle", version);
        Tools.Result result =
                run(
                        """
                        mkdir hack .mvn && cp -r %1$s/test %1$s/lib hack && git init -q && git add --all &&
                        git -c user.name=test -c user.email=test -c commit.gpgsign=false commit -q -m test
                        """
                                .formatted(Checkout.path("hack")));
        assertThat(result.status()).as(result.output()).isZero();
    }

    private void module(String name, String uses, String version) throws IOException {
        String ours = "<groupId>io.jarnetes</groupId><artifactId>%s</artifactId>" + version;
        String dependency = "<dependency>" + ours.formatted(uses) + "</dependency>";
        write(
                name + "/pom.xml",
                POM.formatted(ours.formatted("jarnetes"), name, uses.isEmpty() ? "" : dependency));
        test(name, "");
    }

    private void test(String module, String body) throws IOException {
        write(
                "%1$s/src/test/java/%1$s/ATest.java".formatted(module),
                "package %s; class ATest { @org.junit.jupiter.api.Test void a() throws Exception { %s } }"
                        .formatted(module, body));
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(dir.resolve(file).getParent());
        Files.writeString(dir.resolve(file), text);
    }

    private Tools.Result run(String script) {
        return Tools.of(Map.of()).patient().run("cd " + dir + "\n" + script);
    }

    private List<String> affected() {
        return run("hack/test --list --changed | awk 'NF { print $2 }'").output().lines().toList();
    }

    @Test
    void aChangeAffectsItsModuleAndAllThatUseIt() throws IOException {
        assertThat(affected()).isEmpty();
        test("middle", "int changed;");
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

    @Test
    void aLongTestIsAScenario() throws IOException {
        write("high/src/test/java/SlowTest.java", "@" + "Tag(\"slow\")\n@" + "LongTest\n");
        assertThat(run("hack/test --list --scenarios").output()).isEqualTo("slow high\n");
    }

    @Test
    void aLongTestThatWasNotChosenDoesNotCountAsSkipped() throws IOException {
        String counts = "[INFO] Tests run: %d, Failures: 0, Errors: 0, Skipped: %d";
        String ofClass = counts + ", Time elapsed: 0.1 s -- in a.%s\n";
        write(
                "maven-integration.log",
                ofClass.formatted(3, 3, "ATest")
                        + ofClass.formatted(2, 1, "BTest")
                        + counts.formatted(5, 4)
                        + "\n");
        write("scenarios", "left_out\traft: ATest\nstarred\traft: BTest\n");
        assertThat(run("logs=.; . hack/lib/test/report; print_totals").output())
                .endsWith("1 passed, 0 failed, 1 skipped\n");
    }

    @Test
    void aFailedTestFailsTheRunButNotTheModulesAfterIt() throws IOException {
        test(
                "low",
                "throw new AssertionError(\"command\" + \"\\nnoise\".repeat(99) + \"\\nreason\");");
        test("high", "org.junit.jupiter.api.Assumptions.abort();");
        Tools.Result result = run("hack/test");
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output())
                .containsSubsequence(
                        "hack/test --integration runs them",
                        "low.ATest.a ",
                        "AssertionError: \n  command\n",
                        "  ...\n",
                        "  reason\nfailed steps")
                .endsWith("1 passed, 1 failed, 1 skipped\n");
    }

    @Test
    void aJvmThatDiesFailsTheRun() throws IOException {
        test("low", "Runtime.getRuntime().halt(0);");
        Tools.Result result = run("hack/test --modules low");
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output()).endsWith("0 passed, 1 failed, 0 skipped\n");
    }

    @Test
    void theChosenTestsAreRepeatedUntilTheyFail() throws IOException {
        test("low", "throw new AssertionError(\"not chosen\");");
        test("middle", "java.nio.file.Files.createFile(java.nio.file.Path.of(\"only-once\"));");
        Tools.Result result = run("hack/test --modules middle --repeat 3");
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output())
                .contains("round 2 of 3")
                .doesNotContain("round 3", "not chosen")
                .endsWith("1 passed, 1 failed, 0 skipped\n");
    }

    @Test
    void aTestIsFoundByItsName() throws IOException {
        String tag = "@" + "Tag(\"etcd\")";
        write("high/src/test/java/a/WholeTest.java", tag);
        write("low/src/test/java/a/PartTest.java", "    " + tag);
        assertThat(run("hack/test --list --test WholeTest").output()).isEqualTo("etcd high\n");
        assertThat(run("hack/test --list --test=PartTest").output())
                .isEqualTo("etcd low\nunit low\n");
        assertThat(run("hack/test --list --test middle.ATest").output()).isEqualTo("unit middle\n");
        assertThat(run("hack/test --test Test").output()).contains("found no test class");
        assertThat(run("hack/test --test ATest --case a").output())
                .contains("no scenarios in ATest");
        assertThat(run("hack/test --test ATest --only etcd").output()).contains("have no ATest");
        assertThat(run("hack/test --test ATest --test PartTest").output()).contains("of one class");
        assertThat(run("hack/test --resume").output()).contains("there is no run to continue");
    }

    @Test
    void onlyTheNamedTestRunsAndATypoFails() throws IOException {
        test("low", "throw new AssertionError(\"not chosen\");");
        test("middle", "System.getProperty(\"given\").length();");
        assertThat(run("hack/test --test middle.ATest#a -Dgiven=1").output())
                .endsWith("1 passed, 0 failed, 0 skipped\n");
        Tools.Result typo = run("hack/test --test low.ATest#b");
        assertThat(typo.output()).contains("no test has run");
        assertThat(typo.status()).isEqualTo(1);
    }

    @Test
    void aCleanCloneKnowsWhatHasChangedSinceTheTestedCommit() {
        Tools.Result result =
                run(
                        """
                        commit() { git add --all; git -c user.name=test -c user.email=test -c commit.gpgsign=false commit -q -m test; }
                        echo old > cases.txt; commit
                        mkdir tests/scenarios; git rev-parse HEAD > tests/scenarios/tested-commit
                        echo new > cases.txt; commit
                        touch later; commit
                        git clone -q . clone; cd clone
                        top=. logs=target; . hack/lib/test/changes; . hack/lib/test/scenarios
                        write_changes > /dev/null; cat target/changes/files target/changes/before/cases.txt
                        """);
        assertThat(result.output().lines())
                .containsExactly("cases.txt", "later", "tests/scenarios/tested-commit", "old");
    }

    @Test
    void theSuiteWorkersRunsOnlyAfterAChangeToItsCode() throws IOException {
        write("high/src/test/java/NodeTest.java", "@" + "Tag(\"workers\")");
        write("tests/scenarios/features.txt", "workers 1 1\n  node/code\n\nup 1 1\n  other\n");
        String list = "hack/test --integration --list";
        assertThat(run(list).output()).as("without a tested commit").contains("workers high");
        run("git rev-parse HEAD > tests/scenarios/tested-commit");
        write("other/file", "");
        assertThat(run(list).output()).contains("not run").doesNotContain("workers high");
        assertThat(run(list + " --sample all").output()).contains("workers high");
        assertThat(run("hack/test --only workers --list").output()).contains("workers high");
        write("node/code/file", "");
        assertThat(run(list).output()).contains("workers high");
    }

    @Test
    void theLastLinesCountTestsAndCasesThatWereLeftOut() throws IOException {
        String module = "[ERROR] Tests run: 10, Failures: 2, Errors: 1, Skipped: 1";
        write(
                "maven-unit.log",
                (module + ", Time elapsed: 1 s -- in a.ATest\n" + module + "\n").repeat(2));
        write("left-out", "3 ways\n4 lessons\n");
        Tools.Result result = run("logs=.; . hack/lib/test/report; print_totals");
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output())
                .endsWith(
                        """
                        the sample left out 7 cases; --sample all runs them
                        12 passed, 6 failed, 2 skipped
                        """);
    }
}
