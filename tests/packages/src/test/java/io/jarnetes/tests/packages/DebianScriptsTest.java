package io.jarnetes.tests.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The units of the Debian package, and its scripts, which work on a folder in the place of /. */
@Tag("packages")
class DebianScriptsTest {

    private static final Path DEBIAN = Checkout.path("launcher/src/debian");

    @TempDir Path root;

    private final Tools tools = Tools.ofEnv("export JARNETES_TEST=1");

    /** The real useradd needs root. */
    @BeforeEach
    void aSystemWithSettingsForTheApiServer() throws IOException {
        Files.createDirectories(root.resolve("etc/default"));
        Files.writeString(root.resolve("etc/default/jarnetes-kube-apiserver"), "ARGS=\n");
        Files.writeString(root.resolve("etc/passwd"), "");
        Path useradd = root.resolve("useradd");
        Files.writeString(
                useradd,
                "#!/bin/sh\nfor name; do :; done; echo $name: >> \"$DPKG_ROOT/etc/passwd\"\n");
        Files.setPosixFilePermissions(useradd, PosixFilePermissions.fromString("rwx------"));
    }

    private String script(String words) {
        return tools.ok("PATH=%s:$PATH DPKG_ROOT=%1$s %s/%s".formatted(root, DEBIAN, words));
    }

    private Path dropIn(String program) {
        return root.resolve("etc/systemd/system/jarnetes-" + program + ".service.d/00-root.conf");
    }

    @Test
    void noUnitRunsAsRootOrRestartsAtOnce() throws IOException {
        try (Stream<Path> files = Files.list(DEBIAN)) {
            List<Path> units = files.filter(file -> file.toString().endsWith(".service")).toList();
            assertThat(units)
                    .hasSize(5)
                    .allSatisfy(unit ->
                            assertThat(Files.readAllLines(unit))
                                    .contains("RestartSec=5s")
                                    .containsAnyOf("User=jarnetes-kube", "DynamicUser=yes"));
        }
    }

    @Test
    void aNewInstallationOnlyAddsTheUser() {
        assertThat(script("postinst configure ''")).isEmpty();
        assertThat(root.resolve("etc/passwd")).hasContent("jarnetes-kube:");
        assertThat(dropIn("kube-apiserver")).doesNotExist();
    }

    @Test
    void aUnitThatRanAsRootStaysRootUntilItsAdministratorChangesThat() throws IOException {
        assertThat(script("postinst configure 0.1.0"))
                .startsWith("jarnetes-kube-apiserver still runs as root")
                .contains("chown -R jarnetes-kube:");
        assertThat(dropIn("kube-apiserver")).hasContent("[Service]\nUser=root");
        assertThat(dropIn("kube-scheduler")).doesNotExist();
        Files.delete(dropIn("kube-apiserver"));
        assertThat(script("postinst configure 0.2.0")).isEmpty();
        assertThat(dropIn("kube-apiserver")).doesNotExist();
    }

    @Test
    void aPurgeRemovesWhatAnUpgradeHasAdded() {
        script("postinst configure 0.1.0");
        script("postrm purge");
        assertThat(root.resolve("etc/systemd/system")).isEmptyDirectory();
    }
}
