package io.jarnetes.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.cluster.network.ApiProbe;
import io.jarnetes.cluster.observe.ComponentHealth;
import io.jarnetes.cluster.observe.HealthCheck;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.ComponentOptions;
import io.jarnetes.cluster.text.UserException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class ComponentOptionsTest {

    @TempDir Path dir;

    private ControlPlane start(boolean apiOnly, Map<String, List<String>> args) {
        UpOptions options =
                new UpOptions(
                        ClusterSpec.ephemeral(dir)
                                .withMembers(1)
                                .withComponents(new ComponentOptions(apiOnly, args, true)));
        return ControlPlane.start(options, Progress.silent());
    }

    private void assertRefused(String program, String arg, String named) {
        assertThatThrownBy(() -> start(false, Map.of(program, List.of(arg))).close())
                .isInstanceOf(UserException.class)
                .hasMessageStartingWith(program)
                .hasMessageContaining(named);
    }

    /** The UID of the namespace default, which a cluster that had lost its data would make anew. */
    private String startApiAlone() {
        try (ControlPlane cluster = start(true, Map.of());
                ApiProbe api =
                        ApiProbe.administrator(
                                cluster.apiServer(), cluster.pki(), ApiProbe.STARTING)) {
            assertThat(healthOf(dir))
                    .allMatch(ComponentHealth::healthy)
                    .map(ComponentHealth::name)
                    .containsExactly("etcd-1", "kube-apiserver");
            return new JsonMapper()
                    .readTree(api.get("/api/v1/namespaces/default").orElseThrow())
                    .at("/metadata/uid")
                    .asString();
        }
    }

    @Test
    @Tag("slow")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the log doubles a path's backslashes")
    void aWrongFlagOrAMissingFileStopsTheStartAndNothingIsLost() {
        String uid = startApiAlone();
        String missing = dir.resolve("missing").toString();
        assertRefused("etcd", "nope=1", "-nope");
        assertRefused("kube-apiserver", "client-ca-file=" + missing, missing);
        assertRefused("kube-controller-manager", "nope", "--nope");
        assertRefused("kube-scheduler", "config=" + missing, missing);
        assertThat(startApiAlone()).isNotEmpty().isEqualTo(uid);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "*,-deployment|true",
                "*,-serviceaccount|false",
                "job|false",
                "job,serviceaccount-controller|true"
            })
    void readinessWaitsForAccountsOnlyIfTheirControllerRuns(String controllers, boolean runs) {
        Map<String, List<String>> args =
                Map.of("kube-controller-manager", List.of("controllers=" + controllers));
        assertThat(new ComponentOptions(false, args, true).createsAccounts()).isEqualTo(runs);
    }

    private static List<ComponentHealth> healthOf(Path dataDir) {
        try (Observer observer = Observer.of(dataDir)) {
            return new HealthCheck(observer).rows();
        }
    }
}
