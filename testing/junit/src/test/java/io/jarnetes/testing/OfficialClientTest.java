package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OfficialClientTest {

    @TempDir Path home;

    @Test
    void theFirstExistingFileDecides() throws IOException {
        assertThat(found("")).isEmpty();
        File pod = write("ca.crt", "");
        assertThat(found("")).contains(pod);
        Files.createDirectory(home.resolve(".kube"));
        File real = write(".kube/config", "clusters: [{cluster: {server: real}}]");
        File json = write("json", "{\"clusters\": [{\"cluster\": {\"server\": \"real\"}}]}");
        File empty = write("empty", "kind: Config");
        assertThat(found("")).contains(real);
        assertThat(found(home.resolve("missing").toString())).contains(real);
        assertThat(found(json + File.pathSeparator + empty)).contains(json);
        assertThat(found(empty + File.pathSeparator + json)).isEmpty();
        assertThat(OfficialClient.realCluster(Map.of("USERPROFILE", home.toString()), true, pod))
                .contains(real);
    }

    private File write(String name, String text) throws IOException {
        return Files.writeString(home.resolve(name), text).toFile();
    }

    private Optional<File> found(String variable) {
        Map<String, String> env = Map.of("HOME", home.toString(), "KUBECONFIG", variable);
        return OfficialClient.realCluster(env, false, home.resolve("ca.crt").toFile());
    }
}
