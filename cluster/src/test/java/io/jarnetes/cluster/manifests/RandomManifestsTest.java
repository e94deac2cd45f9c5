package io.jarnetes.cluster.manifests;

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
}
