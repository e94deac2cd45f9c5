package io.jarnetes.tests.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.CaseTest;
import io.jarnetes.tests.support.Cases;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The Maven artifacts of {@code hack/package}, in the examples and in other users' projects.
 *
 * <p>It builds the projects in {@code testing/examples}, which aren't modules. It also resolves
 * projects with and without testing-core and compares their versions, and runs the guide's project
 * beside Testcontainers, jetcd and Mockito. CI builds only the guide's first project. The
 * operator's tests must fail when a part of it is removed, and the printed advice must cure a
 * version conflict.
 */
@Tag("packages")
class JavaProjectsTest {

    private static final String SDK = "io.javaoperatorsdk:operator-framework:5.2.3";
    private static final String FABRIC8 = "io.fabric8:kubernetes-client:";
    private static final String JUNIT = "org.junit.jupiter:junit-jupiter:";
    private static final String NETTY = "io.netty:netty-codec-http2:4.1.130.Final";
    private static final String VERTX = "io.vertx:vertx-core:4.5.24";
    private static final String JACKSON = "com.fasterxml.jackson.core:jackson-databind:2.17.2";

    private static final String ANNOTATIONS = "com.fasterxml.jackson.core:jackson-annotations:";
    private static final String TESTCONTAINERS =
            "org.testcontainers:testcontainers-postgresql:2.0.2 org.testcontainers:testcontainers:2.0.2";
    private static final String JETCD = "io.etcd:jetcd-core:0.8.5";
    private static final String MOCKITO = "org.mockito:mockito-junit-jupiter:5.11.0";

    private static final List<String> OWN_LIBRARIES =
            List.of(
                    SDK,
                    SDK + " io.javaoperatorsdk:operator-framework-junit-5:5.2.3:test",
                    FABRIC8 + "6.13.5",
                    FABRIC8 + "7.9.0:runtime",
                    FABRIC8 + "8.0.0:provided",
                    "io.fabric8:kubernetes-httpclient-jdk:7.5.2",
                    JUNIT + "5.9.3:test",
                    JUNIT + "6.1.3:test",
                    NETTY,
                    VERTX,
                    JACKSON,
                    "tools.jackson.core:jackson-databind:3.2.4 org.slf4j:slf4j-simple:1.7.36");

    private static UserProjects projects;

    @BeforeAll
    static void pack(@TempDir Path dir) {
        projects = new UserProjects(dir);
    }

    /** Otherwise JUnit would warn about every link that leads out of its folder. */
    @AfterAll
    static void removeLinks() {
        projects.shell("rm -r m2");
    }

    static Stream<Named<Executable>> builds() throws IOException {
        return Cases.of(
                Stream.of(
                        Named.of(
                                "spring-boot",
                                JavaProjectsTest::springBootPassesWithTheRuntimesClassifier),
                        build("quarkus", classOrders(), JavaProjectsTest::quarkusPasses),
                        Named.of("operator", JavaProjectsTest::theOperatorPasses),
                        build(
                                "damaged-operator",
                                damage(),
                                JavaProjectsTest::aDamagedOperatorFails),
                        Named.of(
                                "other-libraries",
                                JavaProjectsTest::theDefaultsWorkBesideOtherLibraries),
                        build(
                                "own-versions",
                                versions(),
                                JavaProjectsTest::theLibraryRunsWithTheProjectsVersions),
                        build(
                                "conflict",
                                conflicts(),
                                JavaProjectsTest::aConflictNamesTheArtifactThatCuresIt)));
    }

    private static <T> Named<Executable> build(
            String name, Stream<T> variants, ThrowingConsumer<T> steps) {
        return Named.of(
                name,
                () -> {
                    for (T variant : variants.toList()) {
                        steps.accept(variant);
                    }
                });
    }

    @CaseTest
    @MethodSource
    void builds(Executable steps) throws Throwable {
        steps.execute();
    }

    private static void assertPassed(int tests, Tools.Result result) {
        assertThat(result.output())
                .contains(
                        "Tests run: " + tests + ", Failures: 0, Errors: 0, Skipped: 0\n",
                        "BUILD SUCCESS");
    }

    @Test
    @Tag("integration")
    void everyPomStandsAlone() {
        assertThat(projects.shell("ls packed/io/jarnetes/*/*/*.pom").lines())
                .allSatisfy(pom ->
                        assertThat(projects.shell("cat " + pom))
                                .contains(
                                        "<url>" + UserProjects.ADDRESS + "</url>",
                                        "<connection>scm:git:"
                                                + UserProjects.ADDRESS
                                                + "</connection>",
                                        "<description>",
                                        "<license>",
                                        "<developer>")
                                .doesNotContain("<parent>", "<classifier>"));
    }

    /** Runs the project's tests, and lists the files of the runtime that they have unpacked. */
    private static List<String> unpackedBy(int tests, Path project) {
        projects.shell("rm -rf caches/jarnetes/[0-9]*");
        assertPassed(tests, projects.testWithOwnRuntime(project));
        return projects.shell("ls caches/jarnetes/[0-9]*/").lines().toList();
    }

    @Test
    @Tag("integration")
    void aProjectNeedsOneDependencyForItsTests() throws IOException {
        assertThat(unpackedBy(1, projects.first())).contains("java", "jarnetes.aot");
    }

    private static void springBootPassesWithTheRuntimesClassifier() throws IOException {
        Path project = projects.example("spring-boot");
        UserProjects.add(
                project,
                projects.ours("runtime") + ":jar:linux-" + projects.shell("uname -m").strip());
        assertThat(unpackedBy(2, project)).contains("java", "jarnetes.aot");
    }

    private static Stream<String> classOrders() {
        return Stream.of("alphabetical", "reversealphabetical");
    }

    /** The classes differ in the order of their annotations; the first starts the application. */
    private static void quarkusPasses(String order) throws IOException {
        assertPassed(
                2,
                projects.maven(projects.example("quarkus"), "test -Dsurefire.runOrder=" + order));
    }

    private static void theOperatorPasses() throws IOException {
        assertThat(projects.maven(projects.example("operator"), "test").output())
                .contains(outputsInTheGuide().getFirst(), "BUILD SUCCESS");
    }

    private static List<String> outputsInTheGuide() throws IOException {
        return UserProjects.blocks(UserProjects.GUIDE, "text");
    }

    /**
     * A change to a file of the operator, the test that must notice it, and that test's message.
     */
    record Damage(String file, String regex, String replacement, String test, String message) {}

    private static Stream<Damage> damage() throws IOException {
        // The report's last line is the denied request.
        String denied = outputsInTheGuide().getLast().lines().toList().getLast();
        return Stream.of(
                new Damage(
                        "src/main/java/example/WebsiteReconciler.java",
                        "(?s)@Workflow.*?(public.*?context\\) \\{).*",
                        "$1 return UpdateControl.noUpdate(); }}",
                        "deploysAWebsite",
                        "Website \\S*shop.* no status"),
                new Damage(
                        "deploy/2-rbac.yaml",
                        ".*\\[deployments].*",
                        "",
                        "deploysAWebsite",
                        Pattern.quote(denied)),
                new Damage(
                        "deploy/4-webhook.yaml",
                        "(?s)webhooks:.*",
                        "",
                        "refusesAReservedName",
                        "Expecting code to raise a throwable"));
    }

    private static void aDamagedOperatorFails(Damage damage) throws IOException {
        Path project = projects.example("operator");
        UserProjects.edit(project.resolve(damage.file()), damage.regex(), damage.replacement());
        UserProjects.edit(
                project.resolve("src/test/java/example/WebsiteOperatorTest.java"),
                "awaitReady\\(shop",
                "$0, java.time.Duration.ofSeconds(3)");
        assertThat(
                        projects.maven(project, "test -Dtest=WebsiteOperatorTest#" + damage.test())
                                .output())
                .containsPattern(damage.message())
                .contains("BUILD FAILURE");
    }

    @Test
    void aProjectKeepsAllItsVersionsAndShipsNothingOfOurs() throws IOException {
        String core = projects.ours("testing-core");
        DependencyMatrix matrix = new DependencyMatrix(projects);
        for (String own : OWN_LIBRARIES) {
            matrix.add(own);
            matrix.add(core + " " + own);
        }
        matrix.resolve();
        for (String own : OWN_LIBRARIES) {
            List<String> after = matrix.resolved(core + " " + own);
            assertThat(without("io.jarnetes:", after)).hasSameElementsAs(matrix.resolved(own));
            assertThat(after)
                    .filteredOn(each -> each.startsWith("io.jarnetes:"))
                    .isNotEmpty()
                    .allMatch(each -> each.endsWith(":test"));
        }
    }

    private static List<String> without(String prefix, List<String> artifacts) {
        return artifacts.stream().filter(each -> !each.startsWith(prefix)).toList();
    }

    /** Each of these brings an older version of a library that Fabric8 or JUnit would bring. */
    private static void theDefaultsWorkBesideOtherLibraries() throws IOException {
        Path project = projects.first();
        // Of two versions at the same depth, Maven takes the first.
        UserProjects.edit(
                project.resolve("pom.xml"),
                "<dependencies>",
                "$0" + UserProjects.dependencies(TESTCONTAINERS));
        UserProjects.add(project, JETCD + " " + MOCKITO);
        Files.writeString(
                project.resolve("src/test/java/OwnClientTest.java"),
                """
                @io.jarnetes.testing.JarnetesTest
                class OwnClientTest {
                    @org.junit.jupiter.api.Test
                    void watches() {
                        try (var client = new io.fabric8.kubernetes.client.KubernetesClientBuilder().build()) {
                            client.nodes().inform().close();
                        }
                    }
                }
                """);
        assertPassed(2, projects.maven(project, "test"));
    }

    private static Stream<String> versions() {
        return Stream.of(
                FABRIC8 + "6.13.5 " + JUNIT + "5.5.2",
                FABRIC8 + "6.13.5 " + JUNIT + "5.9.3",
                FABRIC8 + "7.9.0 " + JUNIT + "6.1.3");
    }

    private static void theLibraryRunsWithTheProjectsVersions(String own) throws IOException {
        Path project = projects.first();
        UserProjects.add(project, own);
        assertPassesWithTestingCore(project);
    }

    private static void assertPassesWithTestingCore(Path project) throws IOException {
        UserProjects.edit(project.resolve("pom.xml"), ">testing<", ">testing-core<");
        assertPassed(1, projects.maven(project, "test"));
    }

    /** A project's own library, and the one that it must add for testing-core. */
    record Conflict(String own, String missing) {}

    private static Stream<Conflict> conflicts() {
        return Stream.of(
                new Conflict(FABRIC8 + "7.9.0", JUNIT + "5.14.4"),
                new Conflict("org.junit.jupiter:junit-jupiter-api:5.10.2", FABRIC8 + "8.0.0"),
                new Conflict(ANNOTATIONS + "2.17.2", FABRIC8 + "6.13.5 " + JUNIT + "5.14.4"));
    }

    private static void aConflictNamesTheArtifactThatCuresIt(Conflict conflict) throws IOException {
        Path project = projects.first();
        UserProjects.add(project, conflict.own());
        String version = conflict.own().substring(conflict.own().lastIndexOf(':') + 1);
        assertThat(projects.maven(project, "test").output())
                .containsPattern(
                        "don't fit together: .*"
                                + Pattern.quote(version)
                                + ".* must depend on io.jarnetes:testing-core");

        UserProjects.add(project, conflict.missing());
        assertPassesWithTestingCore(project);
    }
}
