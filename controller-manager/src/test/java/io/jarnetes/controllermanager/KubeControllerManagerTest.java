package io.jarnetes.controllermanager;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Invocation;
import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.pki.Algorithm;
import io.jarnetes.pki.CertificateAuthority;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.text.pem.Pem;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubeControllerManagerTest {

    @Test
    void withoutARootCaFileTheCaOfTheKubeconfigIsPublished(@TempDir Path dir) throws Exception {
        CertificateAuthority authority =
                CertificateAuthority.create(
                        "CA",
                        false,
                        Algorithm.ECDSA_P256.generate(),
                        Duration.ofDays(1),
                        Clock.systemUTC(),
                        new SecureRandom());
        String pem = Pem.text("CERTIFICATE", authority.certificate().getEncoded());
        Files.writeString(dir.resolve("ca.crt"), pem);
        CompletableFuture<Void> stop = new CompletableFuture<>();
        try (World world = new World();
                var threads = Executors.newSingleThreadExecutor()) {
            world.put(Resource.NAMESPACES, "{metadata: {name: ns}, status: {phase: Active}}");
            Path config =
                    Files.writeString(
                            dir.resolve("kubeconfig"),
                            """
                            current-context: c
                            contexts: [{name: c, context: {cluster: c}}]
                            clusters: [{name: c, cluster: {server: '%s', certificate-authority: ca.crt}}]
                            """
                                    .formatted(world.server().config().server()));
            List<String> args =
                    List.of(
                            "--kubeconfig=" + config,
                            "--controllers=root-ca-cert-publisher",
                            "--leader-elect=false",
                            "--secure-port=0");
            PrintStream out =
                    new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
            var status =
                    threads.submit(() ->
                            new KubeControllerManager(new CompletableFuture<>())
                                    .run(new Invocation(args, Map.of(), out, out, stop)));
            try {
                // Pods mount this ConfigMap, so its controller is among those with the head start.
                Eventually.until(
                        "the ConfigMap",
                        () -> !world.gone(Resource.CONFIG_MAPS, "kube-root-ca.crt"));
            } finally {
                stop.complete(null);
            }

            assertThat(status.get()).isZero();
            assertThat(world.get(Resource.CONFIG_MAPS, "kube-root-ca.crt").text("data", "ca.crt"))
                    .isEqualTo(pem);
        }
    }
}
