package io.jarnetes.tests.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.tests.support.labs.Guide;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The result of {@code hack/package} runs without an installed Java, from any folder. */
@Tag("packages")
class PackageTest {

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
        followTheReadme(tools, folder);
    }

    private static void followTheReadme(Tools tools, Path folder) throws IOException {
        Path readme = folder.resolve("README.md");
        // The archive has no other pages to link to.
        assertThat(readme).content().doesNotContain("](");
        String commands =
                String.join("", UserProjects.blocks(readme.toString(), "sh"))
                        .replace(" --detach", " --detach --ephemeral-ports");
        try {
            assertThat(tools.ok("set -e; cd '" + folder + "'\n" + commands))
                    .contains("node-1 ", ", started, etcd-3, ", "stopped the control plane");
        } finally {
            tools.run("cd '" + folder + "' && bin/jarnetes stop");
        }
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
}
