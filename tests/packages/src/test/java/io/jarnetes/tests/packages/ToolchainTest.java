package io.jarnetes.tests.packages;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * How the scripts find or get a JDK and Maven. A copy of them pins a small archive, which a mirror
 * on loopback serves as either. They see only the JDKs and programs in the test's home folder.
 */
@Tag("packages")
class ToolchainTest {

    private static final String NEED_BOTH = "need_maven; echo \"using $JAVA_HOME and $(mvn -v)\"";
    private static final Executor THREADS = Thread::startVirtualThread;

    private final List<String> requests = new CopyOnWriteArrayList<>();

    /** The mirror stops in the middle of a file, until this says whether to send the rest. */
    private volatile CompletableFuture<Boolean> sendRest = CompletableFuture.completedFuture(true);

    private Path home;
    private Path downloads;
    private HttpServer mirror;

    @BeforeEach
    void setUp(@TempDir Path dir) throws IOException {
        home = Files.createDirectory(dir.toRealPath().resolve("my home"));
        downloads = home.resolve(".cache/jarnetes/toolchain");
        prepare(
                """
                mkdir bin && cp "$LIB/java" . &&
                ln -s $(type -P bash cp curl find gzip id mkdir mktemp mv readlink rm sed sha256sum tar uname) bin
                """);
        jdk("packed", "25.0.4");
        program("packed/bin/mvn", "echo Apache Maven 3.9.16");
        pin("packed");
        mirror = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        mirror.setExecutor(THREADS);
        mirror.createContext("/", this::serve);
        mirror.start();
    }

    @AfterEach
    void tearDown() {
        sendRest.complete(false);
        mirror.stop(0);
        // JUnit would warn about each link.
        prepare("rm -r bin");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "on the path",
                ".jdks/z",
                "Library/Java/JavaVirtualMachines/z/Contents/Home"
            })
    void anInstalledJdk25IsPreferredUnlessJavaHomeNamesANewerOne(String place) throws IOException {
        jdk(".sdkman/candidates/java/old", "21.0.1");
        jdk(".sdkman/candidates/java/new", "27");
        // This PATH has no programs that the search could start.
        String find = "PATH=\"$HOME/on the path/bin\"; need_java; echo \"${JAVA_HOME#$HOME/}\"";
        assertThat(ok(find)).isEqualTo(".sdkman/candidates/java/new\n");
        jdk(place, "25.0.1");
        assertThat(ok(find)).isEqualTo(place + "\n");
        assertThat(ok("JAVA_HOME=~/.sdkman/candidates/java/old;" + find)).isEqualTo(place + "\n");
        assertThat(ok("JAVA_HOME=~/.sdkman/candidates/java/new;" + find)).endsWith("/new\n");
    }

    @ParameterizedTest
    @CsvSource({"3.6.3, 3.9.16", "3.8.7, 3.8.7", "3.10.0, 3.10.0", "4.0.0-rc-4, 4.0.0-rc-4"})
    void onlyAnOldMavenIsPassedOver(String installed, String used) throws IOException {
        program("bin/mvn", "echo Apache Maven " + installed);
        assertThat(ok("need_maven; bash -c mvn")).endsWith("Apache Maven " + used + "\n");
    }

    @Test
    void whatIsMissingIsAnnouncedAndDownloadedOnce() {
        assertThat(ok(NEED_BOTH))
                .contains(
                        "downloading Temurin 25", "downloading Maven 3.9", "from http://127.0.0.1:")
                .doesNotContain("secret");
        assertThat(ok(NEED_BOTH)).startsWith("using " + downloads + "/jdk-25").endsWith("3.9.16\n");
        assertThat(requests).hasSize(2);
    }

    @Test
    void withoutAMirrorAnOldMavenFetchesTheNewOne() throws IOException {
        jdk(".jdks/25", "25");
        prepare("rm bin/curl");
        program(
                "bin/mvn",
                """
                echo Apache Maven 3.6.3
                version=$(echo "$*" | sed -n 's/.*:apache-maven:\\(.*\\):tar.gz:bin.*/\\1/p')
                [ -z "$version" ] || cp "$HOME/archive" apache-maven-$version-bin.tar.gz
                """);
        assertThat(ok("unset JARNETES_TOOLCHAIN_MIRROR;" + NEED_BOTH))
                .contains("from the repository that your older Maven uses")
                .endsWith("Apache Maven 3.9.16\n");
    }

    @Test
    void wgetAndShasumAreEnough() {
        Assumptions.assumeTrue(Tools.of(Map.of()).run("type wget shasum").status() == 0);
        prepare("rm bin/curl bin/sha256sum && ln -s $(type -P wget shasum) bin");
        assertThat(ok(NEED_BOTH)).contains("using " + downloads);
    }

    @Test
    void aFolderCanBeTheMirror() throws IOException {
        ok("need_java");
        Files.move(home.resolve("archive"), Path.of(home + requests.getFirst()));
        assertThat(ok("rm -r .cache; JARNETES_TOOLCHAIN_MIRROR=~; need_java"))
                .contains("from " + home);
        assertThat(failure("JARNETES_TOOLCHAIN_MIRROR=here; need_maven"))
                .contains("must be an absolute path");
    }

    @ParameterizedTest
    @CsvSource({
        "Linux, x86_64, GNU, x64_linux, ''",
        "Linux, aarch64, GNU, aarch64_linux, ''",
        "Linux, x86_64, musl, x64_alpine-linux, ''",
        "Linux, aarch64, musl, aarch64_alpine-linux, ''",
        "Darwin, x86_64, '', x64_mac, /Contents/Home",
        "Darwin, arm64, '', aarch64_mac, /Contents/Home"
    })
    void eachPlatformGetsItsJdk(
            String system, String machine, String libc, String name, String layout)
            throws IOException {
        program("bin/uname", "[ $1 = -s ] && echo %s || echo %s".formatted(system, machine));
        program("bin/ldd", "echo %s libc >&2; false".formatted(libc));
        jdk("other" + layout, "25");
        pin("other");
        assertThat(ok("need_java; \"$JAVA_HOME/bin/javac\"")).endsWith("javac 25\n");
        assertThat(requests)
                .singleElement()
                .asString()
                .startsWith("/OpenJDK25U-jdk_" + name + "_hotspot_25");
    }

    @Test
    void muslWithoutGcompatGetsAdviceBeforeAnyDownload() throws IOException {
        program("bin/ldd", "echo musl libc >&2; false");
        prepare("sed -i 's,/lib[*]/ld-linux,lib/ld-linux,' java");
        assertThat(failure("need_java")).contains("apk add gcompat");
        jdk(".jdks/25", "25");
        assertThat(failure("need_maven")).contains("apk add gcompat");
        assertThat(requests).isEmpty();
        program("lib/ld-linux-x86-64.so.2", "");
        ok("need_maven");
    }

    @Test
    void anotherPlatformGetsAdvice() throws IOException {
        program("bin/uname", "[ $1 = -s ] && echo Linux || echo armv7l");
        assertThat(failure("need_java"))
                .contains("no JDK is pinned for Linux on armv7l", "set JAVA_HOME");
    }

    @Test
    void aWrongChecksumLeavesNothing() {
        prepare("touch packed/more && tar czf archive packed");
        assertThat(failure("need_java")).contains("has the SHA-256");
        assertThat(downloads).isEmptyDirectory();
    }

    @Test
    void aJdkThatDoesNotStartLeavesNothing() throws IOException {
        program("packed/bin/javac", "echo no such loader; false");
        pin("packed");
        assertThat(failure("need_java")).contains("no such loader", "doesn't start on this system");
        assertThat(downloads).isEmptyDirectory();
    }

    @Test
    void aBrokenConnectionLeavesNothing() {
        sendRest = CompletableFuture.completedFuture(false);
        assertThat(failure("need_java")).contains("the download has failed");
        assertThat(downloads).isEmptyDirectory();
    }

    @Test
    void whatAKilledDownloadHasUnpackedIsNotUsed() throws IOException {
        prepare("mv bin/tar .");
        program("bin/tar", "\"$HOME/tar\" \"$@\"; kill -KILL $PPID");
        failure("need_java");
        assertThat(downloads).isNotEmptyDirectory();
        failure("find_java");
        prepare("mv tar bin && touch -t 200001010000 .cache/jarnetes/toolchain/.partial.*");
        ok("need_java");
        assertThat(downloads.toFile().list()).singleElement().asString().startsWith("jdk-25");
    }

    @Test
    void twoDownloadsAtOnceLeaveOneJdk() {
        sendRest = new CompletableFuture<>();
        var first = CompletableFuture.runAsync(() -> ok("need_java"), THREADS);
        var second = CompletableFuture.runAsync(() -> ok("need_java"), THREADS);
        Eventually.until("both downloads have begun", () -> requests.size() == 2);
        sendRest.complete(true);
        CompletableFuture.allOf(first, second).join();
        assertThat(ok("find .cache -name javac")).hasLineCount(1);
    }

    @ParameterizedTest
    @CsvSource({
        "true, 25.0.1+8-1, 3.8.7-2, openjdk-25-jdk-headless maven",
        "true, 25+36-1, 3.6.3-5, openjdk-25-jdk-headless",
        "true, (none), 3.8.7-1, maven",
        "true, 25~16ea-1, 3.9.9-1, maven",
        "false, 25.0.1+8-1, 3.8.7-2, ''"
    })
    void aptInstallsOnlySuitableVersionsAndAsksForNoPassword(
            boolean passwordless, String jdk, String maven, String installed) throws IOException {
        prepare("ln -s $(type -P env) bin && mkdir .jdks && touch log");
        program("bin/id", "echo 1000");
        program(
                "bin/sudo",
                passwordless
                        ? "[ $1 = -n ] || \"$@\""
                        : "[ $1 = -n ] || echo Password >> log; false");
        program(
                "bin/apt-cache",
                "[ $2 = maven ] && echo 'Candidate: %s' || echo 'Candidate: %s'"
                        .formatted(maven, jdk));
        program(
                "bin/apt-get",
                """
                for word; do
                  case $word in maven) cp packed/bin/mvn bin ;; openjdk*) cp -R packed .jdks ;; *) continue ;; esac
                  echo $word >> log
                done
                """);
        ok(NEED_BOTH);
        List<String> log = Files.readAllLines(home.resolve("log"));
        assertThat(String.join(" ", log)).isEqualTo(installed);
        assertThat(requests).hasSize(2 - log.size());
    }

    @ParameterizedTest
    @CsvSource({
        "-XX:+UseSerialGC, -Xmx256m, true",
        "-XX:+UseSerialGC, -XX:+UseG1GC, false",
        "-Xms512m, -Xmx256m, false",
        "-XX:+RemovedOneDay, -Xmx256m, false"
    })
    void mavenGetsOnlyTuningThatTheJvmAccepts(String tuning, String own, boolean kept)
            throws IOException {
        program("bin/mvn", "echo $MAVEN_OPTS");
        String options =
                ok(
                        "JAVA_HOME='%s' maven_tuning=%s MAVEN_OPTS=%s; maven"
                                .formatted(System.getProperty("java.home"), tuning, own));
        assertThat(options).contains(own);
        assertThat(options.contains(tuning)).as(options).isEqualTo(kept);
    }

    private void serve(HttpExchange exchange) throws IOException {
        requests.add(exchange.getRequestURI().getPath());
        byte[] archive = Files.readAllBytes(home.resolve("archive"));
        int half = archive.length / 2;
        exchange.sendResponseHeaders(200, archive.length);
        exchange.getResponseBody().write(archive, 0, half);
        exchange.getResponseBody().flush();
        if (!sendRest.join()) {
            throw new IOException("the mirror drops the connection");
        }
        exchange.getResponseBody().write(archive, half, archive.length - half);
        exchange.close();
    }

    private void pin(String folder) {
        prepare(
                """
                tar czf archive %s &&
                sed -E "s/[0-9a-f]{64}/$(sha256sum archive | cut -c -64)/" "$LIB/download" > download
                """
                        .formatted(folder));
    }

    private void jdk(String folder, String version) throws IOException {
        program(folder + "/bin/javac", "echo javac " + version);
        Files.writeString(home.resolve(folder + "/release"), "JAVA_VERSION=\"" + version + "\"\n");
    }

    private void program(String name, String script) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        // It may be a link to the system's program.
        Files.deleteIfExists(file);
        assertThat(Files.writeString(file, "#!/bin/sh\n" + script).toFile().setExecutable(true))
                .isTrue();
    }

    private Tools tools() {
        return Tools.of(
                Map.of("HOME", home.toString(), "LIB", Checkout.path("hack/lib").toString()));
    }

    private void prepare(String script) {
        tools().ok("cd && " + script);
    }

    private String isolated(String script) {
        return """
        set -euo pipefail; cd; unset JAVA_HOME SDKMAN_DIR XDG_CACHE_HOME; PATH=~/bin
        export no_proxy=127.0.0.1 JARNETES_TOOLCHAIN_MIRROR=http://me:secret@127.0.0.1:%d/
        . ./java
        eval "real_$(declare -f read_feature)"
        read_feature() { [[ $1 == "$HOME"/* ]] && real_read_feature "$1"; }
        %s
        """
                .formatted(mirror.getAddress().getPort(), script);
    }

    private String ok(String script) {
        return tools().ok(isolated(script));
    }

    private String failure(String script) {
        Tools.Result result = tools().run(isolated(script));
        assertThat(result.status()).as(result.output()).isEqualTo(1);
        return result.output();
    }
}
