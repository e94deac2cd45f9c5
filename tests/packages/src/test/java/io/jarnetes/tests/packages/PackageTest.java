package io.jarnetes.tests.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.tests.support.labs.Guide;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The result of {@code hack/package} runs without an installed Java, from any folder, and from Java
 * tests.
 */
@Tag("packages")
class PackageTest {

    private static final Path HACK = Checkout.path("hack");

    @TempDir Path dir;

    @Test
    void itRunsWithoutJavaFromAnyFolder() throws IOException {
        Path file = dir.resolve("jarnetes.tar.gz");
        Tools tools = Tools.ofEnv("export JARNETES_TEST=1").patient();
        typeAsInTheGuide(tools, "hack/package jarnetes.tar.gz");
        Path folder = Files.createDirectories(dir.resolve("my tools"));
        // With -m the files lose their dates, as in many copies.
        tools.ok("tar -xmzf " + file + " -C '" + folder + "' --strip-components=1");
        Files.createSymbolicLink(dir.resolve("jarnetes"), folder.resolve("bin/jarnetes"));
        String bare = "cd " + dir + " && env -i PATH=/usr/bin:/bin ";
        // In this mode the runtime fails unless it gets a cache and accepts it.
        String cached = "JAVA_TOOL_OPTIONS='-XX:AOTMode=on -XX:+PrintCommandLineFlags' ";
        assertThat(tools.ok(bare + cached + "./jarnetes version")).contains("jarnetes-cli.aot");
        assertThat(tools.ok(bare + "./jarnetes version 2>&1"))
                .startsWith("jarnetes ")
                .hasLineCount(2);
        // SRV and PTR look-ups load this module by name, and no start of `up` needs it.
        assertThat(tools.ok("'" + folder + "/java/bin/java' --list-modules"))
                .contains("jdk.naming.dns@");
        String up = "timeout 300 ./jarnetes up --ephemeral-ports --members=1 --nodes=1";
        tools.ok(bare + up + " > up.log 2>&1 & cd " + dir + " && ./jarnetes env --wait 200");
        assertThat(tools.ok(bare + "./jarnetes status")).contains("1 of 1 ready");
        tools.ok(bare + "./jarnetes stop");
        assertThat(Files.readString(dir.resolve("up.log")))
                .startsWith("waiting for etcd\n")
                .endsWith("stopping\n");
    }

    @Test
    void theDebianPackageHasWhatItsUnitsStart() throws IOException {
        Tools tools = Tools.ofEnv("export JARNETES_TEST=1").patient();
        Path file = dir.resolve("jarnetes.deb");
        Path root = dir.resolve("root");
        typeAsInTheGuide(tools, "hack/package --debian jarnetes.deb");
        tools.ok("dpkg-deb --extract " + file + " " + root);
        assertThat(tools.ok("env -i PATH=/usr/bin:/bin " + root + "/usr/bin/jarnetes version"))
                .startsWith("jarnetes ");
        String purge = tools.ok("dpkg-deb --ctrl-tarfile " + file + " | tar -xO ./postrm");
        try (Stream<Path> units = Files.list(root.resolve("usr/lib/systemd/system"))) {
            assertThat(units.toList())
                    .hasSize(5)
                    .allSatisfy(unit -> {
                        assertThat(root.resolve(program(unit))).exists().isExecutable();
                        String name = unit.getFileName().toString().replace(".service", "");
                        // When the package is purged, the data and settings of every program are
                        // removed.
                        assertThat(purge).containsPattern(" " + name + "[ ;]");
                    });
        }
    }

    private void typeAsInTheGuide(Tools tools, String command) throws IOException {
        String printed = tools.ok("cd %s && %s/%s".formatted(dir, Checkout.root(), command));
        Guide.INSTALL.assertShows(command, printed);
    }

    /** The program that a unit starts, as an absolute path. */
    private static String program(Path unit) throws IOException {
        String begin = "ExecStart=/";
        return Files.readAllLines(unit).stream()
                .filter(line -> line.startsWith(begin))
                .map(line -> line.substring(begin.length()).split(" ", 2)[0])
                .findFirst()
                .orElseThrow();
    }

    /** The first block of code in a language that a document has. */
    private static String code(String document, String language) throws IOException {
        String text = Files.readString(HACK.resolveSibling(document));
        int begin = text.indexOf('\n', text.indexOf("```" + language + "\n")) + 1;
        return text.substring(begin, text.indexOf("```", begin));
    }

    /** Reuses other artifacts from the local Maven repository, but none of ours. */
    private static final String OTHERS =
            """
            mkdir -p %1$s/io
            for each in ~/.m2/repository/* ~/.m2/repository/io/*; do
              case "$each" in
                */repository/io | */io/jarnetes) ;;
                */repository/io/*) ln -s "$each" %1$s/io/ ;;
                *) ln -s "$each" %1$s/ ;;
              esac
            done
            """;

    /** The project is the one of the manual, which takes the artifacts from another place. */
    @Test
    void aProjectNeedsOneDependencyForItsTests() throws IOException {
        Path repository = dir.resolve("packed");
        Path project = dir.resolve("project");
        Path sources = Files.createDirectories(project.resolve("src/test/java"));
        String address = "https://example.org/jarnetes";
        Tools tools =
                Tools.ofEnv(
                                "export JARNETES_URL=%s\nexport XDG_CACHE_HOME=%s"
                                        .formatted(address, dir.resolve("caches")))
                        .patient();
        String said = tools.ok(HACK + "/package --maven " + repository);
        assertThat(said).endsWith(" is in " + repository + "\n");
        for (String artifact : List.of("testing", "runtime")) {
            assertThat(tools.ok("cat " + repository + "/io/jarnetes/" + artifact + "/*/*.pom"))
                    .contains(
                            "<url>" + address + "</url>",
                            "<connection>scm:git:" + address + "</connection>",
                            "<license>",
                            "<developer>")
                    .doesNotContain("<parent>", "<classifier>");
        }
        String packed =
                "<repositories><repository><id>packed</id><url>file://%s</url></repository></repositories>"
                        .formatted(repository);
        Files.writeString(
                project.resolve("pom.xml"),
                code("docs/guide/java-tests.md", "xml")
                        .replace("</project>", packed + "</project>"));
        Files.writeString(sources.resolve("OperatorTest.java"), code("README.md", "java"));
        tools.ok(OTHERS.formatted(dir.resolve("m2")));
        // The project must find the runtime in its dependency, as users' projects do.
        String maven =
                "unset JARNETES_RUNTIME; . "
                        + HACK
                        + "/lib/java && need_java && need_maven && cd "
                        + project;
        assertThat(tools.ok(maven + " && maven -Dmaven.repo.local=" + dir.resolve("m2") + " test"))
                .contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
        String unpacked = "ls " + dir.resolve("caches") + "/jarnetes/[0-9]*/";
        assertThat(tools.ok(unpacked).lines()).contains("jarnetes.jar").doesNotContain("java");
        assertThat(tools.ok("find " + repository + " -name '*.jar' -size +40M"))
                .hasLineCount(1)
                .contains("-linux-");
        // The example for Spring Boot is a project of its own, too. Here it adds the classifier.
        String classified =
                """
                <artifactId>runtime</artifactId><version>%s</version>
                <classifier>linux-%s</classifier></dependency>
                <dependency><groupId>io.jarnetes</groupId>$0
                """
                        .formatted(
                                said.replaceAll("(?s).*:testing:(\\S+) .*", "$1"),
                                tools.ok("uname -m").strip());
        String example = "testing/examples/spring-boot";
        tools.ok(
                "rm -r %1$s && cp -R %2$s %1$s && rm -rf %1$s/target"
                        .formatted(project, Checkout.path(example)));
        Files.writeString(
                project.resolve("pom.xml"),
                Files.readString(project.resolve("pom.xml"))
                        .replaceFirst("<artifactId>testing</artifactId>", classified)
                        .replace("</project>", packed + "</project>"));
        assertThat(tools.ok(maven + " && maven -Dmaven.repo.local=" + dir.resolve("m2") + " test"))
                .contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
        assertThat(tools.ok(unpacked).lines()).contains("java", "jarnetes.aot");
        // Otherwise JUnit would warn about every link that leads out of its folder.
        tools.ok("rm -r " + dir.resolve("m2"));
    }
}
