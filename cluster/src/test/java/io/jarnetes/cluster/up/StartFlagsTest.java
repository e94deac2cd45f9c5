package io.jarnetes.cluster.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.launcher.ComponentOptions;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.WorkerOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class StartFlagsTest {

    private static final UpOptions USUAL = UpOptions.usual(Path.of("data"));

    private static String after(UpOptions last, UpOptions now) {
        return StartFlags.difference(
                        StartFlags.of(last, List.of(), List.of()),
                        StartFlags.of(now, List.of(), List.of()))
                .orElse("");
    }

    private static UpOptions etcd(String... args) {
        return USUAL.withComponents(new ComponentOptions(false, Map.of("etcd", List.of(args))));
    }

    @Test
    void droppedAndAddedFlagsAreNamedWithoutPasswords() {
        assertThat(after(USUAL.withNodes(3), USUAL))
                .containsSubsequence("with ", "--nodes=2", "without ", "--nodes=3");
        assertThat(after(etcd("log-level=debug", "discovery-password=hunter2"), USUAL))
                .contains("runs without ", "--etcd-arg=log-level=debug", "discovery-password")
                .doesNotContain("hunter2");
        assertThat(after(UpOptions.ephemeral(Path.of("data")), USUAL))
                .contains("--ephemeral-ports", "--apiserver-port=6443");
        assertThat(after(USUAL, USUAL.withCheckedPods(false))).contains("--check-pods=false");
        assertThat(StartFlags.of(USUAL, List.of("app"), List.of()))
                .contains("--missing-images=app");
        Extension tool =
                new Extension() {
                    @Override
                    public List<String> flags() {
                        return List.of("--console=off");
                    }
                };
        assertThat(StartFlags.of(USUAL, List.of(), List.of(tool))).contains("--console=off");
    }

    @Test
    void aRepeatedStartKeepsItsFlagsInAnyFolder() {
        assertThat(repeated(etcd("log-level=debug", "--cert-file=my.crt")))
                .containsExactly(
                        "--nodes=2",
                        "--etcd-arg=log-level=debug",
                        "--etcd-arg=cert-file=" + Path.of("my.crt").toAbsolutePath());
        assertThat(repeated(UpOptions.ephemeral(Path.of("data")).withCheckedPods(false)))
                .contains("--ephemeral-ports", "--check-pods=false");
        assertThat(repeated(etcd("discovery-password=hunter2"))).isEmpty();
    }

    private static List<String> repeated(UpOptions options) {
        return StartFlags.toRepeat(options, StartFlags.of(options, List.of(), List.of()));
    }

    @Test
    void anotherSpellingAndANewMemberAreNoDifference() {
        assertThat(after(etcd("a=1", "--b=2"), etcd("b=2", "a=1"))).isEmpty();
        assertThat(after(USUAL, USUAL.withMembers(5))).isEmpty();
    }

    @Test
    void theDirectoryOfAnOlderReleaseIsComparedWithoutItsPorts(@TempDir Path dir)
            throws IOException {
        List<String> flags = StartFlags.of(USUAL, List.of(), List.of());
        assertThat(StartFlags.difference(Remembered.read(dir), USUAL, flags)).isEmpty();
        Files.writeString(dir.resolve("jarnetes.properties"), "v=4\napiserver-port=40000\n");
        assertThat(StartFlags.difference(Remembered.read(dir), USUAL, flags).orElse(""))
                .contains("--v=4")
                .doesNotContain("port");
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
        assertThat(SpareNodes.notice(USUAL, list)).isEmpty();
        assertThat(SpareNodes.notice(USUAL.withNodes(1), list).orElse(""))
                .endsWith("delete node node-1");
        assertThat(
                        SpareNodes.notice(
                                        USUAL.withWorkers(WorkerOptions.inDocker(1).at("10.1.1.1")),
                                        list)
                                .orElse(""))
                .endsWith("delete node worker-2");
    }
}
