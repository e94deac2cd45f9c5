package io.jarnetes.cluster.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.ComponentOptions;
import io.jarnetes.cluster.spec.ConsoleOptions;
import io.jarnetes.cluster.spec.Host;
import io.jarnetes.cluster.spec.WorkerOptions;
import io.jarnetes.cluster.state.ProcessId;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class StartFlagsTest {

    private static final ClusterSpec USUAL = ClusterSpec.usual(Path.of("data"));
    private static final ComponentOptions UNCHECKED = new ComponentOptions(false, Map.of(), false);

    private static String after(ClusterSpec last, ClusterSpec now) {
        return StartFlags.difference(last, last, now).orElse("");
    }

    private static ClusterSpec etcd(String... args) {
        return USUAL.withComponents(
                new ComponentOptions(false, Map.of("etcd", List.of(args)), true));
    }

    @Test
    void droppedAndAddedFlagsAreNamedWithoutPasswords() {
        assertThat(after(USUAL.withNodes(3), USUAL))
                .containsSubsequence("with ", "--nodes=2", "without ", "--nodes=3");
        assertThat(after(etcd("log-level=debug", "discovery-password=hunter2"), USUAL))
                .contains("runs without ", "--etcd-arg=log-level=debug", "discovery-password")
                .doesNotContain("hunter2");
        assertThat(after(ClusterSpec.ephemeral(Path.of("data")), USUAL))
                .contains("--ephemeral-ports", "--apiserver-port=6443");
        assertThat(after(USUAL, USUAL.withComponents(UNCHECKED))).contains("--check-pods=false");
        assertThat(after(USUAL, USUAL.with(draft -> draft.missingImages = List.of("app"))))
                .contains("--missing-images=app");
        ConsoleOptions console = new ConsoleOptions(ConsoleOptions.Mode.READ_ONLY, 1, true);
        assertThat(after(USUAL, USUAL.with(draft -> draft.console = console)))
                .endsWith("with --console=read-only --console-port=1");
    }

    @Test
    void aRepeatedStartKeepsItsFlags() {
        assertThat(repeated(etcd("log-level=debug", "--cert-file=my.crt")))
                .containsExactly(
                        "--nodes=2", "--etcd-arg=log-level=debug", "--etcd-arg=cert-file=my.crt");
        assertThat(repeated(ClusterSpec.ephemeral(Path.of("data")).withComponents(UNCHECKED)))
                .contains("--ephemeral-ports", "--check-pods=false");
        assertThat(repeated(etcd())).containsExactly("--nodes=2", "--etcd-arg=");
        assertThat(repeated(etcd("discovery-password=hunter2"))).isEmpty();
        assertThat(
                        StartFlags.toRepeat(
                                USUAL.with(draft -> draft.host = Host.SERVICE),
                                ProcessId.current()))
                .isEmpty();
    }

    private static List<String> repeated(ClusterSpec options) {
        return StartFlags.toRepeat(
                options.with(draft -> draft.host = Host.DETACHED),
                new ProcessId(2, ProcessId.current().namespace()));
    }

    @Test
    void anotherSpellingAndANewMemberAreNoDifference() {
        assertThat(after(etcd("a=1", "--b=2"), etcd("b=2", "a=1"))).isEmpty();
        assertThat(after(USUAL, USUAL.withMembers(5))).isEmpty();
    }

    @Test
    void onlyOurOwnNodesCanBeSpare() {
        JsonNode list =
                JsonMapper.shared()
                        .readTree(
                                """
                                {"items": [
                                  {"metadata": {"name": "controlplane", "labels": {"jarnetes.io/simulated": ""}}},
                                  {"metadata": {"name": "node-1", "labels": {"jarnetes.io/simulated": ""}}},
                                  {"metadata": {"name": "node-7"}},
                                  {"metadata": {"name": "worker-1"}},
                                  {"metadata": {"name": "worker-2"}}]}
                                """);
        assertThat(SpareNodes.notice(USUAL, _ -> true, list)).isEmpty();
        assertThat(SpareNodes.notice(USUAL, name -> !name.startsWith("worker"), list).orElse(""))
                .startsWith("Warning: nothing runs")
                .endsWith("delete node worker-1 worker-2");
        assertThat(SpareNodes.notice(USUAL.withNodes(1), _ -> true, list).orElse(""))
                .endsWith("delete node node-1");
        assertThat(
                        SpareNodes.notice(
                                        USUAL.withWorkers(WorkerOptions.inDocker(1).at("10.1.1.1")),
                                        _ -> true,
                                        list)
                                .orElse(""))
                .endsWith("delete node worker-2");
    }
}
