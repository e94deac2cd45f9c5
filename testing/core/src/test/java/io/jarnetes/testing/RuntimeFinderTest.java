package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RuntimeFinderTest {

    private static final ClassLoader NOTHING = new URLClassLoader(new URL[0], null);

    @TempDir Path root;
    private final Properties properties = new Properties();
    private final Map<String, String> env = new HashMap<>();

    @BeforeEach
    void somewhere() throws IOException {
        properties.setProperty(
                "user.dir", Files.createDirectories(root.resolve("work")).toString());
    }

    private ServerRuntime find() {
        return new RuntimeFinder(properties, env, root, NOTHING).runtime();
    }

    private Path file(String name) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, "");
    }

    private Path java(String home, String version) throws IOException {
        Path program = file(home + "/bin/java");
        Files.writeString(
                root.resolve(home).resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        return program;
    }

    /** The parts of a package of hack/package that matter here. */
    private ServerRuntime unpacked(String folder) throws IOException {
        file(folder + "/bin/jarnetes");
        return new ServerRuntime(file(folder + "/java/bin/java"), file(folder + "/jarnetes.jar"));
    }

    @Test
    void aMissingRuntimeIsReported() {
        assertThatThrownBy(this::find)
                .isInstanceOf(JarnetesException.class)
                .hasMessageContaining("`hack/package`")
                .hasMessageContaining("set JARNETES_RUNTIME to its folder");
    }

    @Test
    void aPackageBringsItsJava() throws IOException {
        ServerRuntime there = unpacked("jarnetes-1");
        env.put("JARNETES_RUNTIME", root.resolve("jarnetes-1").toString());
        assertThat(find()).isEqualTo(there);
    }

    @Test
    void thePropertyOverridesTheVariable() throws IOException {
        unpacked("variable");
        ServerRuntime there = unpacked("property");
        env.put("JARNETES_RUNTIME", root.resolve("variable").toString());
        properties.setProperty("jarnetes.runtime", root.resolve("property").toString());
        assertThat(find()).isEqualTo(there);
    }

    @Test
    void aSettingWithAMissingPathIsRefused() throws IOException {
        unpacked("path");
        env.put("PATH", root.resolve("path/bin").toString());
        env.put("JARNETES_RUNTIME", root.resolve("gone").toString());
        assertThatThrownBy(this::find)
                .hasMessage(
                        "the environment variable JARNETES_RUNTIME names %s, which is missing: it"
                                + " must name a jarnetes.jar or the folder of an unpacked package",
                        root.resolve("gone"));
        env.put("JARNETES_RUNTIME", "gone.jar");
        assertThatThrownBy(this::find)
                .hasMessageContaining(" " + Path.of("gone.jar").toAbsolutePath());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need a privilege")
    void aPackageOnThePathIsFoundEvenThroughALink() throws IOException {
        ServerRuntime there = unpacked("opt/jarnetes-1");
        Path bin = Files.createDirectories(root.resolve("bin"));
        Files.createSymbolicLink(
                bin.resolve("jarnetes"), root.resolve("opt/jarnetes-1/bin/jarnetes"));
        env.put("PATH", root.resolve("nowhere") + File.pathSeparator + bin);
        ServerRuntime found = find();
        assertThat(found.jar()).isEqualTo(there.jar().toRealPath());
        assertThat(found.java()).isEqualTo(there.java().toRealPath());
    }

    @Test
    void theJarOfTheCurrentCloneIsFound() throws IOException {
        Path jar = file("work/clone/launcher/target/jarnetes.jar");
        Files.createDirectories(root.resolve("work/clone/hack"));
        Path java = java("usr/lib/jvm/java-25", "25.0.1");
        java("usr/lib/jvm/java-17", "17.0.15");
        properties.setProperty("user.dir", root.resolve("work/clone/examples").toString());
        assertThat(find()).isEqualTo(new ServerRuntime(java, jar));
    }

    @Test
    void aJarTakesTheFirstJavaThatIsNewEnough() throws IOException {
        Path jar = file("jarnetes.jar");
        env.put("JARNETES_RUNTIME", jar.toString());
        java("old", "1.8.0_402");
        env.put("JAVA_HOME", root.resolve("old").toString());
        assertThatThrownBy(this::find)
                .hasMessage(
                        "%s needs Java 25 or newer, and none was found: install one and set JARNETES_JAVA_HOME to its folder; the tests can keep their own Java",
                        jar);
        Path usual = java("opt/jdk-26", "26");
        assertThat(find().java()).isEqualTo(usual);
        Path tests = java("tests", "25");
        properties.setProperty("java.home", root.resolve("tests").toString());
        assertThat(find().java()).isEqualTo(tests);
        Path named = java("named", "27-ea");
        env.put("JARNETES_JAVA_HOME", root.resolve("named").toString());
        assertThat(find().java()).isEqualTo(named);
        env.put("JARNETES_JAVA_HOME", root.resolve("old").toString());
        assertThatThrownBy(this::find).hasMessageContaining("where there is no Java 25 or newer");
    }

    /** A jar with the launcher's file of flags, which ends with this digest. */
    private ServerRuntime runtimeWithFlags(String javaVersion, String digest) throws IOException {
        String flags = "io/jarnetes/launcher/install/jvm-flags.txt";
        Path jar = root.resolve("jarnetes.jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            zip.putNextEntry(new ZipEntry(flags));
            Files.copy(Path.of("../../launcher/src/main/resources", flags), zip);
            zip.setComment(digest);
        }
        Files.writeString(root.resolve("release"), "JAVA_VERSION=\"" + javaVersion + "\"\n");
        return new ServerRuntime(root.resolve("bin/java"), jar);
    }

    @Test
    void aJvmWithoutMeasurementsGetsOnlyStandardOptions() throws IOException {
        assertThat(runtimeWithFlags("25.0.3", "").command())
                .contains("-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError");
        ServerRuntime newer = runtimeWithFlags("27", "");
        assertThat(newer.command())
                .containsExactly(newer.java().toString(), "-jar", newer.jar().toString());
    }

    @Test
    void aNewerJvmGetsTheFlagsThatWereTriedOnItAndItsOwnCache() throws IOException {
        String end = "x".repeat(120) + "sha256:1";
        ServerRuntime runtime = runtimeWithFlags("27.0.1", end);
        Files.writeString(root.resolve("jarnetes.aot"), "date=000000000030" + end);
        Files.writeString(
                root.resolve("jarnetes-jdk27.flags"),
                "jvm=/27.0.1/\nwith_cache=-Dcached\nup=-Dup\ntesting=-Da=1 -Db\n");
        String java = runtime.java().toString();
        String jar = runtime.jar().toString();
        assertThat(runtime.command()).containsExactly(java, "-Da=1", "-Db", "-jar", jar);
        Path cache = Files.copy(root.resolve("jarnetes.aot"), root.resolve("jarnetes-jdk27.aot"));
        assertThat(runtime.command()).containsSequence("-XX:AOTCache=" + cache, "-Dcached");
        assertThat(runtimeWithFlags("27.0.2", end).command()).containsExactly(java, "-jar", jar);

        String record = "jvm=/27.0.2/\nhome=%s\ntesting=-Db\n";
        Files.writeString(root.resolve("jarnetes-jdk27.flags"), record.formatted(root));
        assertThat(runtime.command()).contains("-Db");
        Files.writeString(root.resolve("jarnetes-jdk27.flags"), record.formatted(jar));
        assertThat(runtime.command()).containsExactly(java, "-jar", jar);
    }

    @Test
    void aStartUpCacheIsUsedOnlyWithItsJarWhateverTheDates() throws IOException {
        String end = "x".repeat(120) + "sha256:";
        ServerRuntime runtime = runtimeWithFlags("25", end + "1");
        assertThat(runtime.command()).noneMatch(word -> word.startsWith("-XX:AOTCache="));
        Path cache =
                Files.writeString(root.resolve("jarnetes.aot"), "date=000000000030" + end + "1");
        Files.setLastModifiedTime(cache, FileTime.fromMillis(20_000));
        assertThat(runtime.command()).contains("-XX:AOTCache=" + cache, "-XX:-AOTAdapterCaching");
        assertThat(Files.getLastModifiedTime(runtime.jar())).isEqualTo(FileTime.fromMillis(30_000));
        assertThat(runtimeWithFlags("25", end + "2").command())
                .doesNotContain("-XX:AOTCache=" + cache);
    }

    /** The parts of the jar io.jarnetes:runtime that matter here. */
    private ClassLoader dependency(String platform) throws IOException {
        Path folder = Files.createDirectories(root.resolve("dependency/META-INF/jarnetes"));
        Files.writeString(folder.resolve(platform + ".properties"), "id=1-a\n");
        Files.writeString(folder.resolve("any.properties"), "id=1-a\nplatform=" + platform);
        try (ZipOutputStream zip =
                new ZipOutputStream(Files.newOutputStream(folder.resolve(platform + ".zip")))) {
            for (String name : List.of("java/bin/java", "jarnetes.jar")) {
                ZipEntry entry = new ZipEntry(name);
                entry.setLastModifiedTime(FileTime.fromMillis(1_767_225_601_000L));
                zip.putNextEntry(entry);
                zip.write(name.getBytes(StandardCharsets.UTF_8));
            }
        }
        return new URLClassLoader(new URL[] {root.resolve("dependency").toUri().toURL()}, NOTHING);
    }

    @Test
    void theDependencyIsUnpackedOnce() throws IOException {
        properties.setProperty("os.name", "Linux");
        properties.setProperty("os.arch", "amd64");
        env.put("XDG_CACHE_HOME", root.resolve("caches").toString());
        RuntimeFinder finder = new RuntimeFinder(properties, env, root, dependency("linux-x86_64"));
        Path folder = root.resolve("caches/jarnetes/1-a");

        ServerRuntime found = finder.runtime();
        assertThat(found.java()).isEqualTo(folder.resolve("java/bin/java")).isExecutable();
        assertThat(found.jar())
                .isEqualTo(folder.resolve("jarnetes.jar"))
                .hasContent("jarnetes.jar");
        // The start-up cache is refused if the time differs even by a second.
        assertThat(Files.getLastModifiedTime(found.jar()).toInstant())
                .isEqualTo("2026-01-01T00:00:01Z");

        Files.writeString(found.jar(), "touched");
        assertThat(finder.runtime().jar()).hasContent("touched");
        try (Stream<Path> left = Files.list(root.resolve("caches/jarnetes"))) {
            assertThat(left).containsExactly(folder);
        }
    }

    @Test
    void anInstalledJavaReplacesABundledOneThatDoesNotRun() throws IOException {
        properties.setProperty("os.name", "Linux");
        properties.setProperty("os.arch", "amd64");
        properties.setProperty("user.home", root.toString());
        Path java = java("opt/jdk", "25");
        assertThat(
                        new RuntimeFinder(properties, env, root, dependency("linux-x86_64"))
                                .runtime()
                                .java())
                .isEqualTo(java);
    }

    @Test
    void otherPlatformsTakeOnlyTheJarOfTheDependency() throws IOException {
        properties.setProperty("os.name", "Windows 11");
        properties.setProperty("os.arch", "amd64");
        properties.setProperty("user.home", root.toString());
        Path java = java("opt/jdk", "25");
        ServerRuntime found =
                new RuntimeFinder(properties, env, root, dependency("linux-x86_64")).runtime();
        assertThat(found.java()).isEqualTo(java);
        assertThat(found.jar()).hasContent("jarnetes.jar");
        assertThat(Folders.below(root.resolve(".cache/jarnetes/1-a-jar")))
                .containsExactly(found.jar());
    }

    @ParameterizedTest
    @CsvSource({
        "Mac OS X,aarch64,darwin-arm64",
        "Mac OS X,x86_64,darwin-x86_64",
        "Linux,aarch64,linux-aarch64"
    })
    void aPackageIsFoundUnderTheNameThatUnameGives(String system, String machine, String name)
            throws IOException {
        properties.setProperty("os.name", system);
        properties.setProperty("os.arch", machine);
        properties.setProperty("user.home", root.toString());
        assertThat(new RuntimeFinder(properties, env, root, dependency(name)).runtime().java())
                .isEqualTo(root.resolve(".cache/jarnetes/1-a/java/bin/java"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "me/.jdks/temurin-25",
                "me/.cache/jarnetes/toolchain/jdk-25",
                "me/.cache/jarnetes/toolchain/jdk-25/Contents/Home",
                "me/.sdkman/candidates/java/25-tem",
                "me/Library/Java/JavaVirtualMachines/25/Contents/Home",
                "opt/homebrew/opt/openjdk/libexec/openjdk.jdk/Contents/Home",
                "Program Files/Eclipse Adoptium/jdk-25",
                "on the path"
            })
    void anInstalledJava25IsPreferredToANewerOne(String home) throws IOException {
        env.put("JARNETES_RUNTIME", file("jarnetes.jar").toString());
        properties.setProperty("user.home", root.resolve("me").toString());
        env.put("PROGRAMFILES", root.resolve("Program Files").toString());
        env.put("Path", root.resolve("on the path/bin").toString());
        java("usr/lib/jvm/newer", "27");
        Path java = java(home, "25");
        Path exe = Files.move(java, java.resolveSibling("java.exe"));
        assertThat(find().java().toRealPath()).isEqualTo(exe.toRealPath());
    }
}
