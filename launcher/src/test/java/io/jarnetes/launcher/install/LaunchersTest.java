package io.jarnetes.launcher.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.os.UserShell;
import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.text.Shell;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which flags and caches the launchers give to the JVM. */
@DisabledOnOs(OS.WINDOWS)
class LaunchersTest {

    private static final String JDK_25 = "IMPLEMENTOR=\"Debian\"\nJAVA_VERSION=\"25.0.3\"\n";

    @TempDir Path dir;

    private final PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
    private final Tools tools =
            Tools.of(Map.of("JAVA_TOOL_OPTIONS", "", "JDK_JAVA_OPTIONS", "", "_JAVA_OPTIONS", ""));
    private Path bin;
    private Path jar;
    private Path jdk;

    @BeforeEach
    void installWithAFakeJava() throws Exception {
        bin = dir.resolve("Bob's $bin");
        jdk = dir.resolve("my jdk");
        FakeJava.program(jdk, "printf '%s\\n' \"$@\"");
        Files.writeString(jdk.resolve("release"), JDK_25);
        jar = install("one", UserShell.SH);
    }

    private Path install(String digest, UserShell shell) throws Exception {
        Installation installation =
                Installation.create(
                        FakeJava.jar(dir.resolve("j.jar"), digest), bin, shell, nowhere);
        new Scripts(jdk, nowhere).write(installation, shell);
        return installation.jar();
    }

    /** The JVM's arguments, which must be the same from an installation and from a checkout. */
    private List<String> arguments(String variables, String words) {
        String installed =
                tools.ok(variables + " " + Shell.quoted(bin + "/jarnetes") + " " + words)
                        .replace("-Djarnetes.installed=true\n", "");
        String checkout =
                "set -eu; %s JARNETES_JAR=%s JAVA_HOME=%s; . %s; run_jar jarnetes %s"
                        .formatted(
                                variables,
                                Shell.quoted(jar.toString()),
                                Shell.quoted(jdk.toString()),
                                Shell.quoted(Checkout.path("hack/lib/flags").toString()),
                                words);
        assertThat(tools.ok(checkout)).isEqualTo(installed);
        return installed.lines().toList();
    }

    private Caches caches(Path of) throws IOException {
        return new Caches(of, Jvm.at(jdk));
    }

    /** Creates a cache of the jar, and returns the flag that names it. */
    private String cache(String name) throws IOException {
        Caches caches = caches(jar);
        caches.keep(name, Files.writeString(dir.resolve("trained"), "cache"), caches.mark());
        return "-XX:AOTCache=" + caches.file(name);
    }

    @Test
    void eachCommandGetsItsListOfFlags() throws IOException {
        JvmFlags flags = new JvmFlags();
        for (String word :
                List.of(
                        "up",
                        "--v=1",
                        "challenge",
                        "node",
                        "etcd",
                        "kube-apiserver",
                        "kube-scheduler")) {
            assertThat(arguments("", word))
                    .containsSequence(flags.get(flags.listFor(word)))
                    .contains("-XX:+ExitOnOutOfMemoryError");
        }
        assertThat(arguments("", "etcdctl")).containsSequence(flags.get("etcdctl"));
        assertThat(arguments("", "--help")).containsSequence(flags.get("cli"));
        assertThat(flags.get("testing")).contains("-XX:+ExitOnOutOfMemoryError");
        assertThat(Jvm.at(jdk).tuning()).isEqualTo(Jvm.Tuning.ALWAYS);
    }

    @ParameterizedTest
    @CsvSource({
        "registry du, 4",
        "registry export ns/shop, 4",
        "registry get ns/shop, 1",
        "registry history ns/shop, 1",
        "snapshot save, 4",
        "etcdctl --endpoints=a snapshot save x, 4",
        "etcdutl snapshot restore x, 4",
        "etcdctl make-mirror b, 4",
        "etcdctl --cacert=ca get / --prefix, 4",
        "etcdctl --cacert=ca get / --prefix --keys-only, 1",
        "etcdctl --cacert=ca get / --prefix --count-only, 1",
        "etcdctl --cacert=ca get / --prefix --limit=1, 1",
        "etcdctl --cacert=ca get color, 1",
        "etcdctl get / --prefix, 1",
        "etcdutl snapshot status x, 1",
        "status, 1"
    })
    void onlyCommandsThatMoveMuchDataGetC2(String words, int level) {
        assertThat(arguments("ETCDCTL_ENDPOINTS= ETCDCTL_CACERT=", words))
                .filteredOn(flag -> flag.startsWith("-XX:TieredStopAtLevel="))
                .endsWith("-XX:TieredStopAtLevel=" + level);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "JAVA_VERSION=\"26\"\n",
                "JAVA_VERSION=\"250\"\n",
                "JAVA_VERSION=\"17.0.25\"\n",
                JDK_25 + "JVM_VARIANT=\"Openj9\"",
                ""
            })
    void aJvmWithoutMeasurementsGetsOnlyStandardOptions(String release) throws IOException {
        cache("up");
        Files.writeString(jdk.resolve("release"), release);
        assertThat(arguments("", "up")).containsExactly("-jar", jar.toString(), "up");
        assertThat(Jvm.at(jdk).tuning()).isNotEqualTo(Jvm.Tuning.ALWAYS);
    }

    private void passATrial() throws Exception {
        List<String> java = List.of(FakeJava.program(dir, "echo jarnetes").toString());
        Jobs.Settings settings =
                new Jobs.Settings(java, Duration.ofMinutes(5), new CompletableFuture<>());
        try (Jobs jobs = new Jobs(settings, dir, Files.writeString(dir.resolve("log"), ""))) {
            new Trial(caches(jar)).tryFlags(jobs);
        }
    }

    @Test
    void aNewerJvmIsTunedFromItsTrialUntilItsUpdate() throws Exception {
        String of25 = cache("up");
        FakeJava.release(jdk, "27.0.1");
        passATrial();
        JvmFlags flags = new JvmFlags();
        for (String word : List.of("up", "etcd", "kube-apiserver", "etcdctl", "status", "pki")) {
            assertThat(arguments("", word))
                    .containsSequence(flags.forTrial(flags.listFor(word)))
                    .contains("-XX:+UseSerialGC")
                    .noneMatch(flag -> flag.matches(".*(AOTCache|Ignore|CICompilerCount).*"));
        }
        String of27 = cache("up");
        assertThat(arguments("", "etcd")).contains(of27).containsSequence(flags.get("with_cache"));
        assertThat(arguments("JAVA_TOOL_OPTIONS=-XX:+UseG1GC", "up")).hasSize(3);
        FakeJava.release(jdk, "27.0.2");
        assertThat(arguments("", "up")).containsExactly("-jar", jar.toString(), "up");
        FakeJava.release(jdk, "25");
        assertThat(arguments("", "up")).contains(of25);
    }

    /** A checkout's launchers read the sources, whose flags may be newer than the trial. */
    @Test
    void aNewerJvmGetsNoFlagThatWasntTriedOnIt() throws IOException {
        String identity = FakeJava.release(jdk, "27").identity();
        Files.writeString(
                caches(jar).ofJvm(".flags"),
                "jvm=" + identity + "\nwith_cache=-Dcached\nup=-Da=1 -Db\n");
        String cache = cache("up");
        assertThat(arguments("", "up"))
                .containsExactly("-Da=1", "-Db", "-Dcached", cache, "-jar", jar.toString(), "up");
        assertThat(arguments("", "etcd")).containsExactly("-jar", jar.toString(), "etcd");
    }

    @Test
    void aTrialCountsOnlyForTheFolderOfItsJvm() throws IOException {
        String record = "jvm=" + FakeJava.release(jdk, "27").identity() + "\nhome=%s\nup=-Db\n";
        Files.writeString(caches(jar).ofJvm(".flags"), record.formatted(jdk));
        assertThat(arguments("", "up")).contains("-Db");
        Files.writeString(caches(jar).ofJvm(".flags"), record.formatted(dir));
        assertThat(arguments("", "up")).containsExactly("-jar", jar.toString(), "up");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "JAVA_TOOL_OPTIONS=-XX:+UseG1GC",
                "JDK_JAVA_OPTIONS='-ea -Xshare:off'",
                "JDK_JAVA_OPTIONS=@file",
                "_JAVA_OPTIONS=-Xmx48m"
            })
    void theUsersOptionsWinOverOurs(String variable) {
        assertThat(arguments(variable, "up")).containsExactly("-jar", jar.toString(), "up");
        assertThat(arguments("JAVA_TOOL_OPTIONS=-Xmx480m", "up")).contains("-XX:+UseSerialGC");
    }

    @Test
    void aLauncherWhoseJavaIsGoneTakesThatOfJavaHome() throws IOException {
        jdk = Files.move(jdk, dir.resolve("other"));
        assertThat(arguments("JAVA_HOME=" + Shell.quoted(jdk.toString()), "up"))
                .contains("-XX:+UseSerialGC");
    }

    @Test
    void wordsArriveAsTyped() {
        String call = Shell.line(List.of(bin + "/etcdctl", "get", "a *", "", "$b"));
        assertThat(tools.ok(call).lines()).endsWith("etcdctl", "get", "a *", "", "$b");
    }

    @Test
    void theCacheOfUpStandsInForOneThatIsMissingOrOfAnotherJar() throws IOException {
        assertThat(arguments("", "etcd")).noneMatch(word -> word.startsWith("-XX:AOTCache"));
        String shared = cache("up");
        assertThat(arguments("", "etcd")).contains(shared, "-XX:-AOTAdapterCaching");
        Files.writeString(caches(jar).file("etcd"), "of another jar");
        assertThat(arguments("", "etcd")).contains(shared);
        String own = cache("etcd");
        assertThat(arguments("", "etcd")).contains(own);
        assertThat(arguments("LC_ALL=C", "etcd")).contains(own);
    }

    @ParameterizedTest
    @CsvSource({"etcd,--unsafe-no-fsync", "kube-apiserver,--secure-port"})
    void theHelpThatEnvtestReadsNeedsNoJvmUntilTheJarChanges(String program, String flag)
            throws Exception {
        jar = install("1".repeat(64), UserShell.SH);
        String help = Shell.quoted(bin + "/" + program) + " --help";
        assertThat(tools.ok("PATH= " + help)).containsPattern("(?m)^\\s*" + flag);
        assertThat(tools.ok(help + " more")).endsWith("\n--help\nmore\n");
        // A launcher that is too long would be taken for upstream's program.
        assertThat(Files.size(bin.resolve(program))).isLessThan(Scripts.MAX_LAUNCHER_BYTES);
        FakeJava.jar(jar, "2".repeat(64));
        assertThat(tools.ok(help)).endsWith(program + "\n--help\n");
    }

    @Test
    void etcdctlHasASecondCacheForTls() throws IOException {
        String plain = cache("etcdctl");
        String tls = cache("etcdctl-tls");
        assertThat(
                        arguments(
                                "ETCDCTL_ENDPOINTS= ETCDCTL_CACERT= ETCDCTL_WRITE_OUT=",
                                "etcdctl get a"))
                .contains(plain);
        assertThat(arguments("ETCDCTL_CACERT=ca.crt", "etcdctl get a")).contains(tls);
    }

    @Test
    void aCacheIsUsedOnlyWithItsJarWhateverTheDates() throws IOException {
        FileTime built = FileTime.fromMillis(1_000_000_089_000L);
        Files.setLastModifiedTime(jar, built);
        String cache = cache("up");
        Files.setLastModifiedTime(jar, FileTime.fromMillis(2_000_000_000_000L));
        assertThat(arguments("", "up")).contains(cache);
        assertThat(Files.getLastModifiedTime(jar)).isEqualTo(built);
        Files.setLastModifiedTime(FakeJava.jar(jar, "two"), built);
        assertThat(arguments("", "up")).doesNotContain(cache);
    }

    @Test
    void windowsGetsBatchFiles() throws Exception {
        install("one", UserShell.CMD);
        assertThat(bin.resolve("etcd.cmd"))
                .content()
                .contains("set \"JARNETES_WORD=_etcd\"\r\n", "-XX:-AOTAdapterCaching")
                .endsWith("jarnetes.jar\" etcd %*\r\n")
                .doesNotContainPattern("[^\r]\n");
    }

    @Test
    void aNewJarNeverGetsTheOldCache() throws Exception {
        cache("up");
        assertThat(caches(install("one", UserShell.SH)).isCurrent("up")).isTrue();
        assertThat(caches(install("two", UserShell.SH)).file("up")).doesNotExist();
        assertThat(jar.getParent()).doesNotExist();
    }

    @Test
    void aFolderThatWouldSplitTheClassPathIsRefused() {
        bin = dir.resolve("a:b");
        assertThatThrownBy(() -> install("one", UserShell.SH))
                .hasMessageEndingWith("choose another folder");
        assertThat(bin).doesNotExist();
    }

    @Test
    void aCheckoutsLaunchersKeepOtherProgramsAndSurviveTheirJava() throws IOException {
        Files.writeString(bin.resolve("etcdctl"), "ELF");
        String bash = tools.ok("command -v bash").strip();
        String[] words = {bin.toString(), Checkout.root().toString(), bash, dir + "/gone"};
        Scripts.main(words);
        Scripts.main(words);
        assertThat(bin.resolve("etcdctl.old")).hasContent("ELF");
        assertThat(bin).isDirectoryNotContaining("glob:**{etcd.old,.old2}");
        assertThat(
                        tools.ok(
                                Shell.line(
                                        List.of(
                                                "env",
                                                "JAVA_HOME=" + jdk,
                                                bin + "/etcd",
                                                "--version"))))
                .endsWith("\netcd\n--version\n");
    }

    @Test
    void otherProgramsAreNotOverwritten() throws IOException {
        Path theirs = Files.writeString(bin.resolve("etcdctl"), "ELF");
        assertThatThrownBy(() -> install("two", UserShell.SH))
                .hasMessageStartingWith(theirs + " exists");
        assertThat(theirs).hasContent("ELF");
        assertThat(jar).exists();
    }
}
