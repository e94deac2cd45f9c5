package io.jarnetes.tests.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts in {@code hack/}, run on an existing build. */
@Tag("packages")
@Tag("integration")
class HackTest {

    private static final Path HACK = Checkout.path("hack");

    @TempDir Path dir;

    private final Tools tools = Tools.ofEnv("export JARNETES_TRAINING=off").patient();

    @Test
    void aSecondCallBuildsNothing() {
        tools.ok(HACK + "/run version");
        assertThat(tools.ok(HACK + "/run version 2>&1 >/dev/null")).isEmpty();
        assertThat(tools.ok(HACK + "/run version 2>/dev/null")).startsWith("jarnetes ");
    }

    /** The jar may be older than the last commit, if that changed no source. */
    @Test
    void theVersionNamesACommitOfTheCheckout() {
        assumeThat(HACK.resolveSibling(".git")).exists();
        String line = tools.ok(HACK + "/run version 2>/dev/null").lines().toList().getLast();
        assertThat(line).matches("commit [0-9a-f]{12,}(-dirty)?");
        tools.ok("git -C %s cat-file commit %s".formatted(HACK, line.split("[ -]", -1)[1]));
    }

    @Test
    void theImageFindsTheCommitWithoutGit() throws IOException {
        String commit = "cd " + dir + " && " + HACK + "/lib/image/commit";
        assertThat(tools.ok(commit)).isEqualTo("unknown\n");
        Path heads = Files.createDirectories(dir.resolve(".git/refs/heads"));
        Files.writeString(dir.resolve(".git/HEAD"), "a".repeat(40) + "\n");
        assertThat(tools.ok(commit)).isEqualTo("aaaaaaaaaaaa\n");
        Files.writeString(dir.resolve(".git/HEAD"), "ref: refs/heads/main\n");
        Files.writeString(dir.resolve(".git/packed-refs"), "b".repeat(40) + " refs/heads/main\n");
        assertThat(tools.ok(commit)).isEqualTo("bbbbbbbbbbbb\n");
        Files.writeString(heads.resolve("main"), "c".repeat(40) + "\n");
        assertThat(tools.ok(commit)).isEqualTo("cccccccccccc\n");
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
        assertThat(version).matches("Kubernetes v1\\.37\\.\\d+\n");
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

    /** As after {@code cp -p}, or after unpacking an older version over the sources. */
    @Test
    void aChangedSourceIsBuiltWhateverItsDate() throws IOException {
        Path source = Files.createDirectories(dir.resolve("m/src/main")).resolve("A.java");
        Path classes = dir.resolve("m/target/classes");
        String build =
                """
                top=%s; . %s/lib/build
                need_maven() { :; }
                maven() { echo jar > "$jar"; }
                build_jar\
                """
                        .formatted(dir, HACK);
        Files.writeString(source, "one");
        assertThat(tools.ok(build)).contains("building for the first time");
        Files.createDirectories(classes);
        Files.setLastModifiedTime(source, FileTime.fromMillis(20_000));
        assertThat(tools.ok(build)).isEmpty();
        Files.writeString(source, "two");
        Files.setLastModifiedTime(source, FileTime.fromMillis(10_000));
        assertThat(tools.ok(build)).contains("the sources have changed");
        assertThat(classes).doesNotExist();
        Files.delete(source);
        assertThat(tools.ok(build)).contains("the sources have changed");
    }

    @Test
    void theTestsOfTheLabsCountAsSourcesButNotTheLabsData() throws IOException {
        for (String folder : List.of("compose", "tests/compose")) {
            Files.createFile(Files.createDirectories(dir.resolve(folder)).resolve("pom.xml"));
        }
        assertThat(tools.ok("top=%s; . %s/lib/build; find_sources -print".formatted(dir, HACK)))
                .isEqualTo("./tests/compose/pom.xml\n");
    }

    @Test
    void aFailedBuildShowsItsErrors() {
        String build =
                """
                top=%s; . %s/lib/build
                need_maven() { :; }
                maven() { printf '%%s\\n' '[INFO] Building '{'top 1 [5/22]','base 1 [6/22]'} '[INFO] x' '[ERROR] A.java'; false; }
                build_jar\
                """;
        Tools.Result result = tools.run(build.formatted(dir, HACK));
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output())
                .contains("module 2 of 18: base\n[ERROR] A.java\njarnetes: the build has failed");
    }
}
