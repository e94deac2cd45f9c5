package io.jarnetes.apiserver.server.reviews;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.log.Log;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HookCredentialsTest {

    private static final String KUBECONFIG =
            """
            apiVersion: v1
            kind: Config
            users:
            - {name: 'hook.default.svc', user: {token: service}}
            - {name: 'hook.default.svc:8443', user: {tokenFile: token}}
            - {name: '*.example.com', user: {username: u, password: p}}
            - {name: '*', user: {token: other}}
            """;

    @TempDir Path dir;

    @ParameterizedTest
    @CsvSource({
        "hook.default.svc, 443, Bearer service",
        "hook.default.svc, 8443, Bearer from a file",
        "a.b.example.com, 443, Basic dTpw",
        "example.com, 443, Bearer other",
    })
    void areSelectedByTheServersAddress(String host, int port, String authorization)
            throws IOException {
        Files.writeString(dir.resolve("token"), "from a file\n");
        Path file = Files.writeString(dir.resolve("config"), KUBECONFIG);
        assertThat(HookCredentials.read(file, Log.none()).of(host, port, null).headers())
                .containsExactly(Map.entry("Authorization", authorization));
    }
}
