package io.jarnetes.net.kubeconfig;

import io.jarnetes.tests.support.RandomInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damaged kubeconfigs. They are only read: no plugin runs, and no server is dialled. */
@Tag("random")
class RandomKubeconfigTest {

    private static final String EXAMPLE =
            """
            apiVersion: v1
            kind: Config
            current-context: a
            contexts: [{name: a, context: {cluster: a, user: a}}]
            clusters:
            - name: a
              cluster: {server: "https://[::1]:6443/a", proxy-url: "http://u:p@localhost:1", insecure-skip-tls-verify: true}
            users:
            - name: a
              user: {as: b, as-groups: [c], as-user-extra: {d: [e]}, %s}
            """;

    @Test
    void kubeconfigs(@TempDir Path dir) {
        List<String> examples =
                Stream.of(
                                "token: t",
                                "username: u, password: p",
                                "client-certificate-data: YQ==, client-key: key",
                                "exec: {apiVersion: client.authentication.k8s.io/v1, command: ./c, args: [a], env: [{name: A, value: b}], interactiveMode: Never}")
                        .map(EXAMPLE::formatted)
                        .toList();
        RandomInput.ofText(
                        "kubeconfigs",
                        examples,
                        List.of("[", "{", "\"\\0\"", "~", "1", "%", "/", ":", "@", "\\n"))
                .refusedWith(IOException.class)
                .feed(1000, bytes -> KubeConfig.load(Files.write(dir.resolve("config"), bytes)));
    }
}
