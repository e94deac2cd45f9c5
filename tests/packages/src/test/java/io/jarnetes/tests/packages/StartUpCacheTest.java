package io.jarnetes.tests.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the scripts train the start-up caches of a jar, and which one they choose. */
@Tag("scripts")
class StartUpCacheTest {

    private static final Path TOP = Checkout.root();

    /** What a JVM does at the end of a training run. */
    private static final String WRITE_CACHE =
            "for word; do case $word in -XX:AOTCacheOutput=*) echo cache > \"${word#*=}\" ;; esac; done\n";

    @TempDir Path dir;

    private final Tools tools = Tools.ofEnv("export JARNETES_TEST=1");
    private Path jar;

    @BeforeEach
    void copyTheJar() throws IOException {
        jar = Files.copy(Checkout.path("launcher/target/jarnetes.jar"), dir.resolve("j.jar"));
    }

    /** A cache that counts as one of the jar, but that no JVM accepts. */
    private Path cache(String name) {
        Path cache = dir.resolve(name);
        tools.ok(
                "JARNETES_JAR=%s; . %s/hack/lib/flags; { echo cache; print_mark; } > %s"
                        .formatted(jar, TOP, cache));
        return cache;
    }

    private String flags(String command) {
        return tools.ok(
                "JARNETES_JAR=%s; . %s/hack/lib/flags; flags_for %s; printf '%%s ' ${flags[@]}"
                        .formatted(jar, TOP, command));
    }

    /** Trains the cache of our own commands, with a script in the place of Java. */
    private Tools.Result train(String variables, String script) throws IOException {
        Path java = Files.createDirectories(dir.resolve("bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\ncd " + dir + "\n" + script);
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        return tools.run(
                "%s JARNETES_JAVA=%s JARNETES_JAR=%s %s/hack/lib/train %4$s pki"
                        .formatted(variables, dir, jar, TOP));
    }

    @Test
    void aCacheIsUsedWithItsJarWhateverTheDates() throws IOException {
        assertThat(flags("up")).doesNotContain("AOTCache").contains("-XX:+UseSerialGC");
        Path cache = cache("j.aot");
        Files.setLastModifiedTime(cache, FileTime.fromMillis(0));
        assertThat(flags("up")).contains("-XX:AOTCache=" + cache);
    }

    /** Such code dies of an illegal instruction on a processor with fewer features. */
    @Test
    void machineCodeIsNeitherCachedNorUsed() throws IOException {
        String off = "-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTStubCaching";
        assertThat(train("", "echo \"$@\" > words\n" + WRITE_CACHE).status()).isZero();
        assertThat(dir.resolve("words")).content().contains(off);
        assertThat(flags("pki")).contains("-XX:AOTCache=", off);
    }

    /** Some runtimes refuse the cache otherwise. */
    @Test
    void aCopiedJarGetsTheDateOfItsTrainingBack() throws IOException {
        Files.setLastModifiedTime(jar, FileTime.fromMillis(1_000_000_000_000L));
        Path cache = cache("j.aot");
        Files.setLastModifiedTime(jar, FileTime.fromMillis(2_000_000_000_000L));
        assertThat(flags("up")).contains("-XX:AOTCache=" + cache);
        assertThat(Files.getLastModifiedTime(jar).toMillis()).isEqualTo(1_000_000_000_000L);
    }

    /** The runtime would take the classes of the cache's own jar. */
    @Test
    void aCacheIsNotUsedWithAnotherJarOfTheSameSizeAndDate() throws IOException {
        cache("j.aot");
        FileTime built = Files.getLastModifiedTime(jar);
        byte[] bytes = Files.readAllBytes(jar);
        bytes[bytes.length - 1] ^= 1;
        Files.setLastModifiedTime(Files.write(jar, bytes), built);
        assertThat(flags("up")).doesNotContain("AOTCache");
    }

    @Test
    void theCacheOfUpStandsInForOneThatIsMissingOrOfAnotherJar() throws IOException {
        Path shared = cache("j.aot");
        assertThat(flags("kube-apiserver")).contains("-XX:AOTCache=" + shared);
        Files.writeString(dir.resolve("j-apiserver.aot"), "of another jar");
        assertThat(flags("kube-apiserver")).contains("-XX:AOTCache=" + shared);
        Path own = cache("j-apiserver.aot");
        assertThat(flags("kube-apiserver")).contains("-XX:AOTCache=" + own);
    }

    /**
     * This happens when a folder is used on another kind of machine, or after an update of Java.
     */
    @Test
    void aCacheThatTheRuntimeRefusesIsIgnoredSilently() {
        cache("j.aot");
        assertThat(tools.ok("JARNETES_JAR=%s %s/hack/run version".formatted(jar, TOP)))
                .startsWith("jarnetes ")
                .hasLineCount(2);
    }

    @Test
    void commandsThatEndAtOnceTrainNothing() {
        for (String words : new String[] {"etcdctl version", "etcd --version", "up --help"}) {
            assertThat(tools.ok("JARNETES_JAR=%s %s/hack/run %s".formatted(jar, TOP, words)))
                    .doesNotContain("training");
        }
        assertThat(dir).isDirectoryNotContaining("glob:**.aot");
    }

    @Test
    void aCommandTrainsOnlyItsOwnCacheAndOnlyOnce() throws IOException {
        assertThat(train("", WRITE_CACHE).output()).contains("usually takes").hasLineCount(1);
        assertThat(tools.ok("cd " + dir + " && echo *.aot")).isEqualTo("j-cli.aot\n");
        assertThat(flags("pki")).contains("-XX:AOTCache=" + dir.resolve("j-cli.aot"));
        assertThat(train("", "exit 1")).isEqualTo(new Tools.Result("", 0));
    }

    @Test
    void aTrainingBeginsAgainIfAPortIsTaken() throws IOException {
        String once = "[ -f tried ] || { touch tried; echo 'address already in use'; exit 1; }\n";
        Tools.Result result = train("", once + WRITE_CACHE);
        assertThat(result.status()).as(result.output()).isZero();
        assertThat(result.output()).contains("a port of the training was taken");
        assertThat(dir.resolve("j-cli.aot")).exists();
    }

    @Test
    void aTrainingThatHangsSaysWhatItWaitedFor() throws IOException {
        Tools.Result result = train("JARNETES_PATIENCE=1", "echo last words; sleep 1000");
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output())
                .contains("time ran out while waiting for pki init (no progress for 1 s)");
        assertThat(dir).isDirectoryNotContaining("glob:**.aot");
    }

    /** Twenty-five looks take more than twice the patience. */
    @Test
    void theWaitGoesOnWhileThereIsProgress() {
        tools.ok(
                """
                cd %s; JARNETES_PATIENCE=1; . %s/hack/lib/await
                is_done() { echo step >> log; [ "$(wc -l < log)" -gt 25 ]; }
                await steps $$ log is_done\
                """
                        .formatted(dir, TOP));
    }
}
