package io.jarnetes.launcher.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.launcher.Commands;
import io.jarnetes.launcher.cli.LaunchersCommand;
import io.jarnetes.os.UserShell;
import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.text.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The launchers and their training, with scripts in the place of Java. */
@DisabledOnOs(OS.WINDOWS)
class LaunchersTest {

    private static final String WRITE_CACHE = "echo \"$@\" > cache";

    @TempDir Path dir;

    private final Tools tools = Tools.of(Map.of());

    private Path bin() {
        return dir.resolve("Bob's $bin");
    }

    private Installation install(String contents, UserShell shell) throws Exception {
        Path jar = Files.writeString(dir.resolve("j.jar"), contents);
        Commands.run(new LaunchersCommand(jar.toString(), shell), bin().toString());
        try (Stream<Path> homes = Files.list(bin().resolve(Installation.LIB))) {
            List<Path> all = homes.toList();
            assertThat(all).hasSize(1);
            return new Installation(all.getFirst());
        }
    }

    private String java(String script) throws IOException {
        Path java = Files.createDirectories(dir.resolve("bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\n" + script + "\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        return java.toString();
    }

    /** The JVM's arguments, from a launcher whose own Java is gone. */
    private List<String> arguments(Installation installation, String program, String words)
            throws IOException {
        java("printf '%s\\n' \"$@\"");
        String text = new Scripts(installation, dir.resolve("gone")).text(program, UserShell.SH);
        Path script = Files.writeString(dir.resolve("launcher"), text);
        return tools.ok("JAVA_HOME=%s sh %s %s".formatted(dir, script, words)).lines().toList();
    }

    @Test
    void eachCommandGetsTheFlagsOfTheCheckoutsLaunchers() throws Exception {
        Installation installation = install("one", UserShell.SH);
        String checkout = "JARNETES_JAR=/none; . %s; flags_for %s; printf '%%s\\n' \"${flags[@]}\"";
        for (String word :
                "up --v=1 node etcd etcdctl pki kube-apiserver kube-scheduler".split(" ")) {
            String flags = tools.ok(checkout.formatted(Checkout.path("hack/lib/flags"), word));
            List<String> arguments = arguments(installation, "jarnetes", word);
            assertThat(arguments.subList(2, arguments.indexOf("-jar")))
                    .isEqualTo(flags.lines().toList());
        }
    }

    @Test
    void aLauncherPassesItsWordsOnAndUsesTheCache() throws Exception {
        Installation installation = install("one", UserShell.SH);
        assertThat(bin().resolve("etcdctl")).isExecutable();
        List<String> words = List.of("get", "a *", "", "$b");
        assertThat(arguments(installation, "etcdctl", Shell.line(words)))
                .endsWith("-jar", installation.jar().toString(), "etcdctl", "get", "a *", "", "$b")
                .noneMatch(word -> word.startsWith("-XX:AOTCache"));
        Files.writeString(installation.cache(), "cache");
        assertThat(arguments(installation, "etcd", ""))
                .contains("-XX:AOTCache=" + installation.cache(), "-XX:-AOTAdapterCaching");
    }

    @Test
    void windowsGetsBatchFiles() throws Exception {
        install("one", UserShell.CMD);
        assertThat(bin().resolve("etcd.cmd"))
                .content()
                .contains("set \"JARNETES_WORD=_etcd\"\r\n", "-XX:-AOTAdapterCaching")
                .endsWith("jarnetes.jar\" etcd %*\r\n")
                .doesNotContainPattern("[^\r]\n");
    }

    @Test
    void aNewJarNeverGetsTheOldCache() throws Exception {
        Files.writeString(install("one", UserShell.SH).cache(), "cache");
        assertThat(install("one", UserShell.SH).cache()).exists();
        Installation next = install("two", UserShell.SH);
        assertThat(next.jar()).hasContent("two");
        assertThat(next.cache()).doesNotExist();
    }

    @Test
    void otherProgramsAreNotOverwritten() throws IOException {
        Path theirs = Files.writeString(Files.createDirectories(bin()).resolve("etcdctl"), "ELF");
        assertThatThrownBy(() -> install("one", UserShell.SH))
                .hasMessageStartingWith(theirs + " exists");
        assertThat(theirs).hasContent("ELF");
        assertThat(bin().resolve("jarnetes")).doesNotExist();
    }

    @Test
    void aCacheIsTrainedOnceForEachJava() throws Exception {
        Installation installation = install("one", UserShell.SH);
        Path killed = Files.createDirectories(installation.home().resolve("training/1/data"));
        Training training = new Training(installation, java(WRITE_CACHE));
        training.run();
        assertThat(installation.cache()).content().contains("-XX:-AOTAdapterCaching");
        assertThat(killed).doesNotExist();
        assertThat(training.isNeeded(Instant.now())).isFalse();
        Path stamp = installation.home().resolve("trained-with");
        String version = System.getProperty("java.vm.version");
        Files.writeString(stamp, Files.readString(stamp).replace(version, "another"));
        assertThat(training.isNeeded(Instant.now())).isTrue();
    }

    @Test
    void aTrainingWhoseJarChangesKeepsNothing() throws Exception {
        Installation installation = install("one", UserShell.SH);
        new Training(installation, java(WRITE_CACHE + "; echo more >> ../../jarnetes.jar")).run();
        assertThat(installation.cache()).doesNotExist();
    }

    @Test
    void aFailedTrainingKeepsNothingAndPauses() throws Exception {
        Installation installation = install("one", UserShell.SH);
        Training training = new Training(installation, java(WRITE_CACHE + "; exit 1"));
        training.run();
        assertThat(installation.cache()).doesNotExist();
        Instant failed =
                Files.getLastModifiedTime(installation.home().resolve("training.failed"))
                        .toInstant();
        assertThat(training.isNeeded(failed.plusSeconds(60))).isFalse();
        assertThat(training.isNeeded(failed.plus(Duration.ofHours(2)))).isTrue();
    }
}
