package io.jarnetes.base.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.os.Platform;
import io.jarnetes.tests.support.OpenSsl;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SystemAuthoritiesTest {

    @TempDir static Path dir;

    /** Each folder has the certificate of its name, beside files that aren't certificates. */
    @BeforeAll
    static void authorities() throws Exception {
        for (String name : List.of("a", "b", "c", "c/below")) {
            Path folder = Files.createDirectory(dir.resolve(name));
            String own = folder.toFile().getName();
            OpenSsl.certificate(folder, own, "ED25519", own, 3, "basicConstraints=CA:TRUE");
        }
    }

    private static String path(String name) {
        return dir.resolve(name).toString();
    }

    private static List<String> trusted(String system, String file, String... folders) {
        Map<String, String> environment =
                Map.of(
                        "SSL_CERT_FILE",
                        file,
                        "SSL_CERT_DIR",
                        String.join(File.pathSeparator, folders));
        return SystemAuthorities.read(Platform.named(system), environment).stream()
                .map(Subjects::commonName)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Linux", "Mac OS X", "Windows 11"})
    void bothVariablesReplaceTheSystemsList(String system) {
        assertThat(
                        trusted(
                                system,
                                path("a/a.crt"),
                                path("b"),
                                path("missing"),
                                "",
                                path("c"),
                                path("a")))
                .containsExactly("a", "b", "c");
        assertThat(trusted(system, path("missing"), path("missing"))).isEmpty();
        assertThat(trusted(system, path("a"), path("b/b.crt"))).isEmpty();
    }

    @Test
    void onLinuxEachVariableReplacesOnlyItsOwnDefault() {
        List<String> ofFolders = trusted("Linux", path("missing"));
        assertThat(trusted("Linux", path("a/a.crt"))).contains("a").hasSize(ofFolders.size() + 1);
        List<String> ofBundle = trusted("Linux", "", path("missing"));
        assertThat(trusted("Linux", "", path("b"))).contains("b").hasSize(ofBundle.size() + 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Mac OS X", "Windows 11"})
    void elsewhereOneVariableReplacesTheWholeList(String system) {
        assertThat(trusted(system, path("a/a.crt"))).containsExactly("a");
        assertThat(trusted(system, "", path("b"))).containsExactly("b");
        assertThat(trusted(system, "")).isNotEmpty().doesNotContain("a", "b");
    }
}
