package io.jarnetes.cluster.manifests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.RandomInput;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A damaged static Pod is valid, or has an error. */
@Tag("random")
class RandomManifestsTest {

    @Test
    void manifests() {
        String example =
                """
                {apiVersion: v1, kind: Pod, metadata: {name: etcd}, spec: {containers: [{name: a, image: b,
                  command: [etcd, --data-dir=/c/d, "--listen-client-urls=https://127.0.0.1:1"],
                  volumeMounts: [{name: e, mountPath: /c/}]}], volumes: [{name: e, hostPath: {path: /f}}]}}
                """;
        RandomInput.ofText(
                        "static Pods",
                        List.of(example),
                        List.of("[", "{},", "~", "1", "/", "=", "-", "\\0"))
                // Each look at a flag reads all words of the command again.
                .allocatingUpToMib(1024)
                .feedText(
                        1000,
                        text -> {
                            Manifest manifest =
                                    Manifest.parse(Path.of("etcd.yaml"), text).validated();
                            if (manifest.isValid()) {
                                manifest.urls("listen-client-urls");
                                manifest.mounted(manifest.value("data-dir"));
                            }
                        });
    }

    @Test
    void aLongMountPathTakesLinearTime() {
        RandomInput.of("long mount paths", _ -> ("/".repeat(500_000) + "a/").getBytes(UTF_8))
                .feedText(
                        1,
                        folder -> assertThat(Manifest.below(folder, folder + "b")).contains("/b"));
    }
}
