package io.jarnetes.tests.kubernetes.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Jar;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code up} beyond loopback, in a network namespace whose address changes between starts. */
@Tag("kubernetes")
class OtherMachinesTest {

    @TempDir Path dir;

    @Test
    void clientsConnectAtTheMachinesAddress() throws IOException {
        connectAt("192.168.77.1", "--bind-address=0.0.0.0");
        String authority = Files.readString(dir.resolve("jarnetes-data/pki/ca.crt"));
        connectAt("192.168.88.1", "--bind-address=192.168.88.1");
        assertThat(dir.resolve("jarnetes-data/pki/ca.crt")).hasContent(authority);
    }

    private void connectAt(String address, String flag) throws IOException {
        Path remote = dir.resolve("jarnetes-data/pki/remote.kubeconfig");
        String network =
                "PATH=$PATH:/usr/sbin:/sbin; ip link set lo up && ip address add %s/32 dev lo && echo $$ > pid && exec \"$@\""
                        .formatted(address);
        List<String> prefix =
                List.of("unshare", "--net", "--map-root-user", "sh", "-c", network, "sh");
        try (Jar jar =
                Jar.start(
                        dir, prefix, List.of(), List.of("up", "--members=1", "--nodes=1", flag))) {
            jar.awaitOutput("ready in ");
            assertThat(jar.output())
                    .contains(
                            "other machines reach https://%s:6443 as the administrator with a copy of %s\n"
                                    .formatted(address, remote));
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(remote)))
                    .isEqualTo("rw-------");
            assertThat(Files.readString(remote)).contains("server: https://" + address + ":6443\n");
            Tools tools = Tools.ofEnv(Files.readString(dir.resolve("jarnetes-data/jarnetes.env")));
            String inside =
                    "nsenter --net --user --preserve-credentials --target $(cat %s/pid) "
                            .formatted(dir);
            assertThat(tools.ok(inside + "kubectl get nodes -o name --kubeconfig " + remote))
                    .isEqualTo("node/node-0\n");
            tools.ok(inside + "kubectl get nodes");
            tools.ok(
                    "ETCDCTL_ENDPOINTS=https://%s:2379 %s etcdctl get x --dial-timeout=50s --command-timeout=50s"
                            .formatted(address, inside));
            jar.terminate();
            assertThat(jar.await(240)).isZero();
        }
    }
}
