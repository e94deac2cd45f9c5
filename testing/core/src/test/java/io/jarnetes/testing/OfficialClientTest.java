package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OfficialClientTest {

    private static final String REAL =
            """
            current-context: a
            contexts: [{name: a, context: {cluster: a}}]
            clusters: [{name: a, cluster: {server: real}}]
            """;

    private final ClassLoader loader = getClass().getClassLoader();

    @TempDir Path home;

    @Test
    void theFirstExistingFileDecides() throws IOException {
        assertThat(found("")).isEmpty();
        File pod = write("ca.crt", "");
        assertThat(found("")).contains(pod);
        Files.createDirectory(home.resolve(".kube"));
        File real = write(".kube/config", REAL);
        File other = write("other", REAL);
        File empty = write("empty", "kind: Config");
        assertThat(found("")).contains(real);
        assertThat(found(home.resolve("missing").toString())).contains(real);
        assertThat(found(other + File.pathSeparator + empty)).contains(other);
        assertThat(found(empty + File.pathSeparator + other)).isEmpty();
        assertThat(
                        OfficialClient.realCluster(
                                Map.of("USERPROFILE", home.toString()), true, pod, loader))
                .contains(real);
    }

    @Test
    void aFileWithoutACurrentServerNamesNoCluster() throws IOException {
        for (String text :
                List.of(
                        "",
                        "[",
                        REAL.replace("current-context: a", ""),
                        REAL.replace("cluster: a", "cluster: gone"))) {
            assertThat(found(write("config", text).toString())).as(text).isEmpty();
        }
    }

    private File write(String name, String text) throws IOException {
        return Files.writeString(home.resolve(name), text).toFile();
    }

    private Optional<File> found(String variable) {
        Map<String, String> env =
                Map.of(
                        "HOME",
                        home.toString(),
                        "KUBECONFIG",
                        variable,
                        "KUBERNETES_SERVICE_HOST",
                        "a");
        return OfficialClient.realCluster(env, false, home.resolve("ca.crt").toFile(), loader);
    }
}
