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

/** How {@code hack/test} chooses, runs and counts tests, in a small project below our root POM. */
@Tag("packages")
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
        String version = root.replaceFirst("(?s).*?(<version>.*?</version>).*", "$1");
        module("low", "", version);
        module("middle", "low", version);
        module("high", "middle", version);
        // hack/test records a build by the jar.
        write("launcher/target/jarnetes.jar", "");
        Tools.Result result =
                run(
                        "mkdir hack .mvn && cp -r %1$s/test %1$s/lib hack"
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
                        "ok     build (",
                        "FAILED quick-tests (",
                        "hack/test --integration runs the rest",
                        "low.ATest.a ",
                        "AssertionError: \n  command\n",
                        "  ...\n",
                        "  reason\nfailed steps")
                .endsWith("1 passed, 1 failed, 1 skipped\n");
    }

    @Test
    void aJvmThatDiesFailsTheRun() throws IOException {
        test("low", "Runtime.getRuntime().halt(0);");
        Tools.Result result = run("hack/test --test low.ATest");
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output()).endsWith("0 passed, 1 failed, 0 skipped\n");
    }

    @Test
    void theChosenTestsAreRepeatedUntilTheyFail() throws IOException {
        test("low", "throw new AssertionError(\"not chosen\");");
        test("middle", "java.nio.file.Files.createFile(java.nio.file.Path.of(\"only-once\"));");
        Tools.Result result = run("hack/test --test middle.ATest --repeat 3");
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output())
                .contains("round 2 of 3")
                .doesNotContain("round 3", "not chosen", "Killed")
                .endsWith("1 passed, 1 failed, 0 skipped\n");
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
        assertRefused("--test middle.ATest,low.ATest#b -Dgiven=1", "no test has run of low.ATest");
    }

    @Test
    void aTagWithoutASuiteIsRefused() throws IOException {
        write("high/src/test/java/ATest.java", tag("forgotten"));
        assertRefused("", "the tag \"forgotten\" of high/src/test/java/ATest.java");
    }

    /** In one piece, this would count as a tag of our own tests. */
    private static String tag(String name) {
        return "@" + "Tag(\"" + name + "\")";
    }

    private void assertRefused(String flags, String reason) {
        Tools.Result result = run("hack/test " + flags);
        assertThat(result.status()).as(flags).isEqualTo(1);
        assertThat(result.output()).as(flags).contains(reason);
    }

    @Test
    void wrongFlagsAreRefused() {
        assertRefused("--test Test", "--test Test: found no test class");
        assertRefused("--test ATest,BTest", "--test BTest: found no test class");
        assertRefused("--test ATest --test BTest", "one list of classes");
        assertRefused("--test ATest --case a", "have no cases");
        assertRefused("--case a", "--case needs --test");
        assertRefused("--test ATest --long etcd", "has no tests in etcd");
        assertRefused("--long slow", "one of these suites: console etcd");
        assertRefused("--long etcd --integration", "only one");
        assertRefused("--long etcd --seed x", "must be a number");
        assertRefused("--seed 1", "--seed needs --long");
        assertRefused("--integration --seed 1", "--seed needs --long");
    }

    @Test
    void tagsChooseTheTestsAndOnlyALongSuiteGetsASeed() throws IOException {
        String method = "@Test %s void %s() throws Exception { note(\"%2$s\"); }";
        write(
                "middle/src/test/java/TagsTest.java",
                """
                import java.nio.file.*;
                import org.junit.jupiter.api.*;
                class TagsTest {
                  void note(String name) throws Exception {
                    Files.createFile(Path.of("../ran/" + name + "-" + System.getProperty("long.seed")));
                  }
                  %s %s %s %s
                }
                """
                        .formatted(
                                method.formatted("", "plain"),
                                method.formatted(tag("random"), "random"),
                                method.formatted(tag("slow"), "slow"),
                                method.formatted(tag("etcd"), "etcd")));
        assertThat(ran("")).containsExactly("plain-null", "random-null");
        assertThat(ran("--long jdk --seed 7")).containsExactly("random-7", "slow-7");
        assertThat(run("cat target/tests/build.log").output()).as("the second build").isEmpty();

        test("high", "throw new AssertionError(\"edited since the build\");");
        assertRefused("", "edited since the build");
    }

    private List<String> ran(String flags) {
        Tools.Result result = run("rm -rf ran; mkdir ran; hack/test " + flags);
        assertThat(result.status()).as(result.output()).isZero();
        return run("ls ran").output().lines().toList();
    }

    @Test
    void theLastLineAddsUpTheModules() throws IOException {
        String module = "[ERROR] Tests run: 10, Failures: 2, Errors: 1, Skipped: 1";
        write(
                "maven-quick-tests.log",
                (module + ", Time elapsed: 1 s -- in a.ATest\n" + module + "\n").repeat(2));
        Tools.Result result = run("logs=.; . hack/lib/test/report; print_totals");
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output()).endsWith("12 passed, 6 failed, 2 skipped\n");
    }
}
