package io.jarnetes.tests.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.tests.support.UpstreamPrograms;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the Go suite in {@code tests/tools/envtest} on the launchers of hack/install. */
@Tag("packages")
class EnvtestTest {

    @Test
    void anOperatorsSuitePassesOnOurPrograms(@TempDir Path dir) {
        Map<String, String> variables =
                Map.of(
                        "JARNETES_TRAINING", "off",
                        "KUBEBUILDER_ASSETS", dir.toString(),
                        "SUITE", UpstreamPrograms.path("envtest/usr/bin/envtest").toString(),
                        "TOP", Checkout.root().toString());
        String script =
                """
                set -e
                unset TEST_ASSET_ETCD TEST_ASSET_KUBE_APISERVER
                "$TOP/hack/install" "$KUBEBUILDER_ASSETS"
                cd "$KUBEBUILDER_ASSETS"
                for name in etcd kube-apiserver; do diff <(./$name --help) <(./jarnetes $name --help); done
                cd "$TOP/tests/tools/envtest"
                "$SUITE" -test.v -test.failfast
                """;
        assertThat(Tools.of(variables).patient().ok(script))
                .contains(
                        "PASS: TestOperator/webhook",
                        "PASS: TestOperator/rule",
                        "PASS: TestOperator/controller",
                        "PASS: TestOperator/user");
    }
}
