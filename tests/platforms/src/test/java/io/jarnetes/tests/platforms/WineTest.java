package io.jarnetes.tests.platforms;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.UpstreamPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.containers.GenericContainer;

/**
 * Windows' Java, under Wine.
 *
 * <p>The same set-up can run a module's quick tests by hand, as docs/reference/platforms.md
 * describes. {@code hack/lib/peers .cache/peers wine} gets Wine and that Java, which need Debian
 * 13's C library. That Java lacks {@code jdk.naming.dns}, which the tests of SRV records need. It
 * also warns about processor groups, in the output of child processes too. Tests that need OpenSSL
 * or socket files are skipped.
 */
@Tag("platforms")
@SuppressWarnings("NullAway.Init") // set before all tests
class WineTest {

    private static final String WINE = "/usr/lib/wine/wine64";

    /** The JVM would warn that Wine lacks processor groups. */
    private static final String JAVA =
            WINE
                    + " /wine/java/bin/java.exe -XX:-PrintWarnings -XX:+UseSerialGC -XX:TieredStopAtLevel=1";

    private static final List<Path> CLASS_PATH =
            Stream.of(System.getProperty("java.class.path").split(":"))
                    .map(Path::of)
                    .filter(Files::exists)
                    .distinct()
                    .toList();

    private static Laptop laptop;

    @BeforeAll
    static void boot() {
        laptop = new Laptop(JAVA + " -jar /bundle/jarnetes.jar", WineTest::addWine);
        // Without --persistent, Wine's server exits after each program, and the next one fails
        // if it connects just then. The output goes to a file, because the services keep it open.
        laptop.ok(
                """
                mkdir $WINEPREFIX
                { /usr/lib/wine/wineserver --persistent && %s wineboot --init; } \\
                  > /wine.log 2>&1 < /dev/null || { cat /wine.log; exit 1; }
                """
                        .formatted(WINE));
    }

    private static void addWine(GenericContainer<?> container) {
        Path wine = UpstreamPrograms.path("wine");
        Laptop.mount(container, wine, "/wine");
        for (String folder : List.of("lib/wine", "share/wine", "lib/x86_64-linux-gnu/wine")) {
            Laptop.mount(container, wine.resolve("usr/" + folder), "/usr/" + folder);
        }
        CLASS_PATH.forEach(entry -> Laptop.mount(container, entry, "/classes" + entry));
        container
                .withEnv("LD_LIBRARY_PATH", "/wine/usr/lib/x86_64-linux-gnu")
                .withEnv("WINEPREFIX", "/windows")
                // Without a display, these would only try to open windows.
                .withEnv("WINEDLLOVERRIDES", "mscoree,mshtml,explorer.exe=")
                .withEnv("WINEDEBUG", "-all");
    }

    @AfterAll
    static void shutDown() {
        if (laptop != null) {
            laptop.close();
        }
    }

    /** On a busy machine, this takes longer than the default 15 minutes. */
    @Test
    @Timeout(value = 45, unit = TimeUnit.MINUTES)
    void aWorkshopRunsAndItsDataMovesToLinux() throws IOException {
        Workshop workshop = new Workshop(laptop);
        workshop.play();
        laptop.serve("up", "/bundle/bin/jarnetes up --data-dir " + Workshop.DATA, "ready in ");
        assertThat(workshop.ok("kubectl get deployment web")).contains("3/3");
        laptop.kill("up");
    }

    @Test
    void theLaunchersWorkInCmd() {
        assertThat(
                        laptop.ok(
                                """
                                jarnetes launchers 'my tools' > /dev/null
                                WINEPATH='Z:\\lab\\my tools' %s cmd /c etcdctl version
                                """
                                        .formatted(WINE)))
                .contains("etcdctl version: 3.");
    }

    /** Without its first line, a batch file shows the command with which it starts Java. */
    @Test
    void aNewerJavaGetsOnlyTheFlagsOfItsTrial() {
        laptop.ok(
                """
                cp -r /wine/java jdk
                %s jdk/bin/java.exe -jar /bundle/jarnetes.jar launchers tried
                sed -i 1d tried/etcdctl.cmd
                cd tried/jarnetes-lib/*
                printf '%%s\\n' 'jvm=Acme, Inc./27.0.1/27.0.1+7' with_cache=-Dcached \\
                  'etcdctl=-Da=1 -Db' up=-Dup > jarnetes-jdk27.flags
                touch jarnetes.aot jarnetes-jdk27.aot
                """
                        .formatted(WINE));
        assertThat(javaOfEtcdctl("25.0.2")).contains("-XX:+UseSerialGC", "\\jarnetes.aot\" -XX:");
        assertThat(javaOfEtcdctl("27.0.1"))
                .contains(" -Da=1 -Db ", "\\jarnetes-jdk27.aot\" -Dcached ")
                .doesNotContain("-XX:+UseSerialGC");
        assertThat(javaOfEtcdctl("27.0.2")).doesNotContain("-XX:", "-Da=1");
        assertThat(javaOfEtcdctl("28")).doesNotContain("-XX:", "-Da=1");
    }

    private static String javaOfEtcdctl(String version) {
        return laptop.ok(
                """
                printf '%%s\\r\\n' 'IMPLEMENTOR="Acme, Inc."' 'JAVA_RUNTIME_VERSION="%1$s+7"' \\
                  'JAVA_VERSION="%1$s"' > jdk/release
                %2$s cmd /c 'tried\\etcdctl' version > shown
                grep -q 'etcdctl version: 3' shown
                grep -e ' -jar ' shown
                """
                        .formatted(version, WINE));
    }

    @Test
    void aCommandGetsItsWordsAsTyped() {
        String word = "{.data}{\" \"}{\"\\n\"}\\";
        laptop.serve(
                "locks",
                "/bundle/bin/jarnetes etcd --data-dir locks",
                "ready to serve client requests");
        try {
            assertThat(
                            laptop.ok(
                                            """
                                            jarnetes etcdctl --dial-timeout 120s --command-timeout 120s lock a -- \\
                                              /wine/java/bin/java.exe '-Dword=%s' -XshowSettings:properties -version
                                            """
                                                    .formatted(word))
                                    .lines())
                    .contains("    word = " + word);
        } finally {
            laptop.kill("locks");
        }
    }

    @Test
    void theLibraryForJavaTestsWorks() {
        String classPath =
                CLASS_PATH.stream()
                        .map(entry -> "/classes" + entry)
                        .collect(Collectors.joining(";"));
        // In a step of its own, so that the long path doesn't hide the error of the next one.
        laptop.ok("echo '-cp \"%s\"' > arguments".formatted(classPath));
        String run = "%s @arguments -Djarnetes.runtime=/bundle/jarnetes.jar %s";
        assertThat(laptop.ok(run.formatted(JAVA, LibraryUser.class.getName())))
                .contains("Running, then 0 Pods");
    }
}
