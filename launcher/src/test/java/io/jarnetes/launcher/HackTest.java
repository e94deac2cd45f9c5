package io.jarnetes.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts in {@code hack/}, run on an existing build. */
@Tag("e2e")
class HackTest {

    private static final Path HACK = Path.of("..", "hack").toAbsolutePath().normalize();

    @TempDir Path dir;

    private final Tools tools = Tools.ofEnv("export JARNETES_TEST=1");

    @Test
    void aSecondCallBuildsNothing() {
        tools.ok(HACK + "/run version");
        assertThat(tools.ok(HACK + "/run version 2>&1 >/dev/null")).isEmpty();
        assertThat(tools.ok(HACK + "/run version 2>/dev/null")).startsWith("jarnetes ");
    }

    @Test
    void envPrintsOneSentenceIfNothingRuns() {
        Tools.Result result = tools.run("cd " + dir + " && " + HACK + "/run env");
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output())
                .startsWith("env: no control plane is ready on ")
                .hasLineCount(1);
    }

    @Test
    void theLaunchersReplaceUpstreamsPrograms() throws IOException {
        Path bin = dir.resolve("bin");
        tools.ok(HACK + "/install " + bin);
        try (var files = Files.list(bin)) {
            assertThat(files.map(file -> String.valueOf(file.getFileName())))
                    .contains(
                            "jarnetes",
                            "etcd",
                            "kube-apiserver",
                            "kube-controller-manager",
                            "kube-scheduler");
        }
        assertThat(tools.ok(bin + "/etcd --version")).startsWith("etcd Version: 3.");
        String version = tools.ok(bin + "/kube-apiserver --version");
        assertThat(version).matches("Kubernetes v1\\.36\\.\\d+\n");
        assertThat(tools.ok(bin + "/kube-controller-manager --version")).isEqualTo(version);
        assertThat(tools.ok(bin + "/kube-scheduler --version")).isEqualTo(version);
        assertThat(tools.ok(bin + "/jarnetes version")).startsWith("jarnetes ");
        assertThat(tools.run(bin + "/etcd --no-such-flag").output())
                .contains("flag provided but not defined: -no-such-flag");
    }

    /** Help works without a build and without Java. */
    @Test
    void helpNeedsNoBuild() {
        String bare = "env -i PATH=/usr/bin:/bin JARNETES_JAR=/none " + HACK;
        assertThat(tools.ok(bare + "/run --help"))
                .contains("\nUsage: " + HACK + "/run COMMAND [FLAGS] ")
                .isEqualTo(tools.ok(bare + "/run help"));
        assertThat(tools.run(bare + "/run status").output())
                .isEqualTo(
                        "status: nothing is built, so no control plane runs here; start one with "
                                + HACK
                                + "/run\n");
    }

    @Test
    void messagesNameTheLauncher() {
        assertThat(tools.run(HACK + "/run --nodes x").output())
                .isEqualTo("up: --nodes x: must be a whole number, 0 or more\n");
        assertThat(tools.run("cd " + HACK + " && ./run frobnicate").output())
                .isEqualTo("./run: unknown command \"frobnicate\"; `./run --help` lists them\n");
    }

    /** There is no locale under systemd and cron, and in containers. */
    @Test
    void nonAsciiNamesWorkWithoutALocale() throws IOException {
        Path folder = Files.createDirectories(dir.resolve("Dürer's data"));
        String bare = "cd \"" + folder + "\" && env -u LANG -u LC_ALL -u LC_CTYPE ";
        assertThat(tools.ok(bare + HACK + "/run up --print-commands --data-dir=größe"))
                .contains("Dürer'\\''s data/größe/etcd-1");
        tools.ok(bare + HACK + "/run pki init --out=größe");
        assertThat(folder.resolve("größe/ca.crt")).exists();
    }

    /** The data of labs may belong to other users. */
    @Test
    void theBuildIgnoresUnreadableFolders() throws IOException {
        Path hidden = Files.createDirectories(dir.resolve("lab/member"));
        Path jar = Files.writeString(dir.resolve("j.jar"), "jar");
        Files.setPosixFilePermissions(hidden, PosixFilePermissions.fromString("---------"));
        String drop =
                "root".equals(System.getProperty("user.name"))
                        ? "setpriv --bounding-set=-all --inh-caps=-all "
                        : "";
        assertThat(
                        tools.run(
                                        drop
                                                + "bash -c 'top=%s; . %s/lib/build; sources_newer %s'"
                                                        .formatted(dir, HACK, jar))
                                .output())
                .isEmpty();
        Files.setPosixFilePermissions(hidden, PosixFilePermissions.fromString("rwx------"));
    }

    /** From an older cache, the runtime would take the classes of an older jar. */
    @Test
    void aCacheThatIsOlderThanTheJarIsNotUsed() throws IOException {
        Path jar = Files.writeString(dir.resolve("j.jar"), "jar");
        Path cache = Files.writeString(dir.resolve("j.aot"), "cache");
        String flags =
                "top=%s/.. JARNETES_JAR=%s; . %s/lib/build; flags_for up; printf '%%s ' ${flags[@]}"
                        .formatted(HACK, jar, HACK);
        FileTime built = FileTime.from(Instant.parse("2026-01-01T00:00:00Z"));
        Files.setLastModifiedTime(jar, built);
        Files.setLastModifiedTime(cache, FileTime.from(built.toInstant().plusSeconds(1)));
        assertThat(tools.ok(flags)).contains("-XX:AOTCache=" + cache);
        Files.setLastModifiedTime(cache, FileTime.from(built.toInstant().minusSeconds(1)));
        assertThat(tools.ok(flags)).doesNotContain("AOTCache").contains("-XX:+UseSerialGC");
        Files.delete(cache);
        assertThat(tools.ok(flags)).doesNotContain("AOTCache");
    }

    /** {@code hack/run} trains the cache of kube-apiserver only when that program is called. */
    @Test
    void theCacheOfUpStandsInForOneThatIsMissingOrOld() throws IOException {
        Path jar = Files.writeString(dir.resolve("j.jar"), "jar");
        Path shared = Files.writeString(dir.resolve("j.aot"), "cache");
        String flags =
                "JARNETES_JAR=%s; . %s/lib/flags; flags_for kube-apiserver; printf '%%s ' ${flags[@]}"
                        .formatted(jar, HACK);
        Instant built = Instant.parse("2026-01-01T00:00:00Z");
        Files.setLastModifiedTime(jar, FileTime.from(built));
        Files.setLastModifiedTime(shared, FileTime.from(built.plusSeconds(1)));
        assertThat(tools.ok(flags)).contains("-XX:AOTCache=" + shared);
        Path own = Files.writeString(dir.resolve("j-apiserver.aot"), "cache");
        Files.setLastModifiedTime(own, FileTime.from(built.minusSeconds(1)));
        assertThat(tools.ok(flags)).contains("-XX:AOTCache=" + shared);
        Files.setLastModifiedTime(own, FileTime.from(built.plusSeconds(1)));
        assertThat(tools.ok(flags)).contains("-XX:AOTCache=" + own);
    }

    /**
     * This happens when a folder is used on another kind of machine, or after an update of Java.
     */
    @Test
    void aCacheThatTheRuntimeRefusesIsIgnoredSilently() throws IOException {
        Path jar = Files.copy(Path.of("target", "jarnetes.jar"), dir.resolve("j.jar"));
        Files.writeString(dir.resolve("j.aot"), "made elsewhere");
        String run =
                "top=%s/.. JARNETES_JAR=%s; . %s/lib/java; find_java; . %s/lib/build; run_jar j version 2>&1"
                        .formatted(HACK, jar, HACK, HACK);
        assertThat(tools.ok(run)).startsWith("jarnetes ").hasLineCount(1);
    }

    /**
     * Any thread may run out of memory, even one that all others wait for, so the whole process
     * must end. The message goes to the log.
     */
    @Test
    void aProgramThatRunsOutOfMemoryEnds() {
        for (String word : List.of("up", "etcd", "kube-apiserver")) {
            String flags = "top=%s/..; . %s/lib/build; flags_for %s; printf '%%s ' ${flags[@]}";
            assertThat(tools.ok(flags.formatted(HACK, HACK, word)))
                    .contains("-XX:+ExitOnOutOfMemoryError", "-XX:+DisplayVMOutputToStderr");
        }
    }
}
