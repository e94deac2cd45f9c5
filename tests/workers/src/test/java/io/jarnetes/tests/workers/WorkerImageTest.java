package io.jarnetes.tests.workers;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.tests.support.labs.Containers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testcontainers.containers.GenericContainer;

/** The scripts of {@code compose/worker}. */
@Tag("workers")
@ExtendWith(SharedLab.class)
class WorkerImageTest {

    private static final Path SOURCES = Checkout.path("compose/worker");

    private static final String RELEASE =
            """
            mkdir -p kubernetes/node/bin out
            touch crictl kubernetes/node/bin/{kubeadm,kubectl,kubelet,kube-proxy,kube-log-runner}
            tar -czf node.tar.gz kubernetes
            echo "arm64 file://$PWD/node.tar.gz $(sha512sum < node.tar.gz | cut -c1-128)" > list
            echo "amd64 file://$PWD/node.tar.gz $(sha512sum < list | cut -c1-128)" >> list
            echo "arm64 file://$PWD/node.tar.gz $(sha512sum < node.tar.gz | cut -c1-128) older" >> list
            tar -czf crictl-v1.tar.gz crictl
            mkdir bin && touch bin/{containerd,containerd-shim-runc-v2,ctr} && tar -czf containerd-2.tar.gz bin
            mkdir -p gateway-api module/config/crd/standard && echo kind > module/config/crd/standard/a.yaml
            "$JDK/bin/jar" --create --no-manifest --file gateway-api/v1.zip module
            echo "mips file://$PWD/gateway-api/v1.zip $(sha256sum <<< kind | cut -c1-64)" >> list
            mkdir linux-ppc64el && touch linux-ppc64el/helm yq_linux && tar -czf helm-v1.tar.gz linux-ppc64el
            for file in containerd-2.tar.gz crictl-v1.tar.gz helm-v1.tar.gz yq_linux; do
              echo "ppc64el file://$PWD/$file $(sha256sum < $file | cut -c1-64)" >> list
            done
            echo "riscv64 file://$PWD/crictl-missing 00" >> list
            """;

    private final Tools shell =
            Tools.of(Map.of("SOURCES", SOURCES.toString(), "JDK", System.getProperty("java.home")));

    @ParameterizedTest
    @CsvSource({
        "'', join, may not create namespaces",
        "POD_RANGE=10.200.0.0, join, POD_RANGE=10.200.0.0: must be a range",
        "SERVICE_RANGE=0.0.0.0/0, manual, give Docker's network another subnet",
        "OFFLINE=yes, routes, must be true or false",
        "REGISTRY_MIRROR=https://me:secret@mirror, join, must be a URL without a password",
        "'', jion, worker COMMAND"
    })
    void aWrongStartIsExplained(String variable, String command, String message, WorkerLab lab) {
        GenericContainer<?> worker =
                Containers.of(Containers.WORKER_IMAGE, command).withNetworkMode(lab.network());
        if (!variable.isEmpty()) {
            worker.withEnv(variable.split("=")[0], variable.split("=")[1]);
        }
        Tools.Result result = Containers.run(worker);
        assertThat(result.output()).contains(message);
        assertThat(result.status()).isOne();
    }

    @ParameterizedTest
    @CsvSource({
        "10.200.255.0/24, 0",
        "10.200.0.0/16, 0",
        "10.201.0.0/24, 1",
        "10.200.0.0/15, 1",
        "10.200.256.0/24, 1",
        "default, 1",
        "fd00::/64, 1"
    })
    void onlyPartsOfThePodRangeAreRouted(String range, int status) {
        assertThat(shell.run(". \"$SOURCES/network\"; contains 10.200.0.0/16 " + range))
                .isEqualTo(new Tools.Result("", status));
    }

    @ParameterizedTest
    @CsvSource({
        "check_processor, aarch64, amd64, unset DOCKER_DEFAULT_PLATFORM",
        "check_processor, aarch64, arm64, ''",
        "check_processor, '', amd64, ''",
        "check_inotify, 128, '', fs.inotify.max_user_instances=512",
        "check_inotify, 512, '', ''"
    })
    void aHostThatDoesNotSuitIsNamed(String check, String value, String argument, String message) {
        String output =
                shell.ok(
                        """
                        . "$SOURCES/machine"; say() { echo "$*"; }; fail() { say "$@"; }
                        file=$(mktemp); echo %s > "$file"; %s "$file" %s; rm "$file"
                        """
                                .formatted(value, check, argument));
        assertThat(output).contains(message);
        assertThat(output.isEmpty()).isEqualTo(message.isEmpty());
    }

    @Test
    void onlyADownloadWithTheListedChecksumIsUnpacked(@TempDir Path folder) {
        shell.ok("set -e; cd " + folder + "\n" + RELEASE);
        String download = "cd " + folder + " && \"$SOURCES/download\" list %s out";

        assertThat(shell.run(download.formatted("amd64")).output()).contains("the checksum");
        assertThat(shell.run(download.formatted("s390x")).output()).contains("architecture s390x");
        assertThat(folder.resolve("out")).isEmptyDirectory();

        shell.ok(download.formatted("arm64"));
        for (String bin : List.of("out/bin", "out/older/bin")) {
            assertThat(folder.resolve(bin).toFile().list())
                    .containsExactlyInAnyOrder("kubeadm", "kubectl", "kubelet", "kube-proxy");
        }
        shell.ok(download.formatted("mips"));
        assertThat(folder.resolve("out/share/gateway-api/a.yaml")).hasContent("kind");
        assertThat(
                        shell.ok(
                                download.formatted("ppc64el")
                                        + " && find out -executable -name yq; ls out/bin"))
                .contains("out/bin/yq", "containerd-shim-runc-v2", "crictl", "helm");
        assertThat(shell.run(download.formatted("riscv64")).status()).isOne();
    }

    @Test
    void usersDownloadTheVersionThatIsTested(WorkerLab lab) throws IOException {
        String version = lab.compose("exec -T worker-1 kubeadm version -o short").strip();
        String line = "(?m)^%1$s https://.*/%2$s/.*-%1$s.tar.gz [0-9a-f]{128}$";
        assertThat(Files.readString(SOURCES.resolve("downloads.txt")))
                .containsPattern(line.formatted("amd64", version))
                .containsPattern(line.formatted("arm64", version));
    }
}
