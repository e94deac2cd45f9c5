package io.jarnetes.launcher.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The trial of our flags, with a script as the JVM. {@code NewerJdkTest} has a real one. */
@DisabledOnOs(OS.WINDOWS)
class TrialTest {

    private static final String WORKS = "echo jarnetes 1; echo cache > cache";
    private static final String MUST_NOT_RUN = "exit 1";
    private static final List<String> PKI = List.of("pki");

    @TempDir Path dir;
    private String folder = "jdk";

    @BeforeEach
    void createAJar() throws IOException {
        FakeJava.jar(dir.resolve("j.jar"), "one");
    }

    /** Trains as a server does, on a JVM that runs the script. */
    private void train(String version, String script) throws IOException, InterruptedException {
        Path home = dir.resolve(folder);
        List<String> java = List.of(FakeJava.program(home, script).toString());
        new Training(new Caches(dir.resolve("j.jar"), FakeJava.release(home, version)), "")
                .run(
                        PKI,
                        true,
                        new Jobs.Settings(java, Duration.ofMinutes(5), new CompletableFuture<>()),
                        new PrintStream(OutputStream.nullOutputStream()));
    }

    private static String on(String flag, String reaction) {
        return "case $* in *%s*) %s ;; esac\n%s".formatted(flag, reaction, WORKS);
    }

    @Test
    void theMeasuredVersionNeedsNoTrial() throws Exception {
        train("25.0.3", on("version", "exit 1"));
        assertThat(dir).isDirectoryContaining("glob:**/j-cli.aot");
        assertThat(dir).isDirectoryNotContaining("glob:**.flags");
    }

    @Test
    void switchingBetweenTwoJdksTrainsEachOnce() throws Exception {
        train("27", WORKS);
        train("25", WORKS);
        train("27", MUST_NOT_RUN);
        train("25", MUST_NOT_RUN);
        assertThat(dir.resolve("j-cli.aot")).exists();
        assertThat(dir.resolve("j-jdk27-cli.aot")).exists();
        assertThat(dir.resolve("j-jdk27.flags")).content().startsWith("jvm=Acme, Inc./27/27+7\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    TrimNativeHeap | echo objection; exit 1 | fails with the flags of `etcd`
                    C1MaxInlineSize | echo objection | prints a warning with the flags of `testing`
                    UseSuperWord | echo objection >&2 | prints a warning with the flags of `etcd`
                    AOTStubCaching | echo objection; exit 1 | fails with the flags of `with_cache`
                    """)
    void aJvmThatObjectsToAFlagStaysUntuned(String flag, String reaction, String reason)
            throws Exception {
        // Like HotSpot, the script keeps quiet if it is told to.
        String script = "case $* in *+IgnoreUnrecognized*) echo jarnetes 1; exit ;; esac\n";
        assertThatThrownBy(() -> train("27", script + on(flag, reaction)))
                .isInstanceOf(Trial.RefusedException.class);
        assertThat(dir.resolve("j-training.log")).content().contains("objection", reason);
        assertThat(dir).isDirectoryNotContaining("glob:**{.aot,.flags,-training}");
        // The next start doesn't try again, even if another JDK has trained in between.
        train("25", WORKS);
        train("27", MUST_NOT_RUN);
    }

    @Test
    void aWarningThatIsntAboutOurFlagsIsNoObjection() throws Exception {
        // Like HotSpot's, this warning begins with a time that differs, and can be turned off.
        String warning = "echo \"[0.$$s][warning][os] no processor groups\"";
        train("27", "case $* in *-Xlog:disable*) ;; *) " + warning + " ;; esac\n" + WORKS);
        assertThat(dir.resolve("j-jdk27.flags")).exists();
    }

    @Test
    void aJvmThatCantUseItsCacheGetsOnlyTheFlags() {
        assertThatThrownBy(() -> train("27", on("AOTMode=on", "exit 1")))
                .hasMessageContaining("fails with its new cache of `cli`");
        assertThat(dir.resolve("j-jdk27.flags")).exists();
        assertThat(dir).isDirectoryNotContaining("glob:**.aot");
    }

    @Test
    void anUpdateInPlaceNeedsANewTrial() throws Exception {
        train("27.0.1", WORKS);
        assertThatThrownBy(() -> train("27.0.2", on("UseSerialGC", "exit 1")))
                .isInstanceOf(Trial.RefusedException.class);
        assertThat(dir).isDirectoryNotContaining("glob:**{.aot,.flags}");
    }

    /** A wrapper script has the same {@code release} file as the JVM that it starts. */
    @Test
    void neitherSuccessNorFailureCountsForAnotherFolder() throws Exception {
        train("27", WORKS);
        folder = "wrapper";
        assertThatThrownBy(() -> train("27", on("UseSerialGC", "exit 1")))
                .isInstanceOf(Trial.RefusedException.class);
        folder = "jdk";
        train("27", WORKS);
        assertThat(dir.resolve("j-jdk27.flags"))
                .content()
                .contains("\nhome=" + dir.resolve("jdk").toRealPath() + "\n");
    }

    @Test
    void aPackageWithItsOwnJvmCanBeMoved() throws Exception {
        folder = "java";
        train("27", WORKS);
        assertThat(dir.resolve("j-jdk27.flags")).content().doesNotContain("home=");
    }

    @Test
    void newFlagsNeedANewTrial() throws Exception {
        train("27", WORKS);
        Path record = dir.resolve("j-jdk27.flags");
        String current = Files.readString(record);
        Files.writeString(record, current.replace(" -XX:-UsePerfData", ""));
        train("27", WORKS);
        assertThat(record).hasContent(current);
    }
}
