package io.jarnetes.cluster.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.cluster.directory.Copies;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.keys.ClusterPki;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.ComponentOptions;
import io.jarnetes.cluster.text.StartProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a start takes over from earlier ones. No component runs here. */
class ClusterSetupTest implements StartProgress {

    private static final String API = "kube-apiserver";
    private static final String SCHEDULER = "kube-scheduler";

    private enum End {
        KILLED,
        STOPPED,
        READY
    }

    private record Backup(String source, Optional<String> etcdPrefix) implements InitialData {
        @Override
        public String identity() {
            return "";
        }

        @Override
        public Optional<String> fill(Path dir) {
            return Optional.empty();
        }

        @Override
        public void close() {}
    }

    @TempDir Path home;
    private final List<String> notices = new ArrayList<>();

    @Override
    public void up(String what, String detail) {}

    @Override
    public void notice(String sentence) {
        notices.add(sentence);
    }

    private Path dir() {
        return home.resolve("data");
    }

    private ClusterSpec with(Map<String, List<String>> args) {
        return ClusterSpec.ephemeral(dir())
                .withMembers(1)
                .withComponents(new ComponentOptions(false, args, true));
    }

    private Map<String, List<String>> start(ClusterSpec spec, End end) {
        return start(new StartPlan(spec, StartPlan.Tools.NONE), end);
    }

    /** Returns the flags that the components would get. */
    private Map<String, List<String>> start(StartPlan plan, End end) {
        notices.clear();
        try (DataDirectory directory = DataDirectory.open(plan.spec().dataDir())) {
            RunningCluster cluster = Prepared.unfinished(directory, plan, this);
            if (end != End.KILLED) {
                directory.finishStart(end == End.READY);
            }
            return cluster.spec().components().args();
        }
    }

    private StartPlan from(Backup backup) {
        return new StartPlan(with(Map.of()), StartPlan.Tools.NONE, backup, _ -> {}, _ -> {});
    }

    @Test
    void flagsAreKeptUntilOthersBecomeReady() {
        Map<String, List<String>> first =
                Map.of(API, List.of("v=2", "token=hunter2"), SCHEDULER, List.of("v=3"));
        start(with(first), End.READY);
        assertThat(start(with(Map.of(API, List.of("nope=1"))), End.STOPPED))
                .isEqualTo(Map.of(API, List.of("nope=1"), SCHEDULER, List.of("v=3")));

        assertThat(start(with(Map.of()), End.READY)).isEqualTo(first);
        assertThat(String.join("\n", notices))
                .contains("keeping --kube-apiserver-arg=v=2 ", "--kube-scheduler-arg= forgets it")
                .doesNotContain("hunter2");

        start(with(Map.of(API, List.of())), End.READY);
        assertThat(start(with(Map.of()), End.READY)).containsOnlyKeys(SCHEDULER);
    }

    @Test
    void droppedFlagsAreNamedAlsoAfterAFailedStart() {
        start(with(Map.of(API, List.of("v=2"))), End.READY);
        start(with(Map.of(API, List.of("nope=1"))), End.STOPPED);
        start(with(Map.of(API, List.of("v=3"))), End.READY);
        assertThat(notices)
                .anyMatch(line -> line.matches("unlike .* without .*--kube-apiserver-arg=v=2.*"));
    }

    @Test
    void aComponentThatDoesNotRunKeepsItsFlags() {
        start(with(Map.of(SCHEDULER, List.of("v=3"))), End.READY);
        assertThat(
                        start(
                                with(Map.of())
                                        .withComponents(new ComponentOptions(true, Map.of(), true)),
                                End.READY))
                .isEmpty();
        assertThat(start(with(Map.of()), End.READY)).containsOnlyKeys(SCHEDULER);
    }

    @Test
    void keptPathsWorkFromAnyFolderAndFollowTheDirectory() throws IOException {
        List<String> flags =
                List.of(
                        "audit-policy-file=policy.yaml",
                        "audit-log-path=" + dir().resolve("logs/audit.log"));
        start(with(Map.of(API, flags)), End.READY);
        start(with(Map.of(API, flags)), End.READY);
        assertThat(notices).isEmpty();

        Path moved = Files.move(dir(), home.resolve("moved"));
        assertThat(start(ClusterSpec.ephemeral(moved).withMembers(1), End.READY).get(API))
                .containsExactly(
                        "audit-policy-file=" + Path.of("policy.yaml").toAbsolutePath(),
                        "audit-log-path=" + moved.resolve("logs/audit.log"));
    }

    @Test
    void aKilledFirstStartDecidesNothing() throws IOException {
        start(with(Map.of()), End.KILLED);
        Files.delete(dir().resolve("pki/ca.crt"));
        Files.writeString(dir().resolve("notes.txt"), "mine");

        start(with(Map.of()).withMembers(3), End.STOPPED);

        assertThat(notices)
                .containsExactly(
                        "the first start on this directory didn't finish, so it begins again");
        assertThat(Remembered.read(dir()).slots()).hasSize(3);
        assertThat(ClusterPki.ofLastStart(dir()).faults(true)).isEmpty();
        assertThat(dir().resolve("notes.txt")).exists();
        assertThat(DataDirectory.snapshots(dir())).doesNotExist();
    }

    @Test
    void whatAKilledFirstStartMayHaveAcknowledgedBecomesASnapshot() throws IOException {
        start(with(Map.of()), End.KILLED);
        String wal = "etcd-1/member/wal/0000000000000000-0000000000000000.wal";
        Files.createDirectories(dir().resolve(wal).resolveSibling(""));
        Files.writeString(dir().resolve(wal), "a write");
        String keys = Files.readString(dir().resolve("pki/encryption-config.yaml"));

        start(with(Map.of()), End.STOPPED);

        Path aside = Copies.children(DataDirectory.snapshots(dir())).findFirst().orElseThrow();
        assertThat(notices).singleElement().asString().endsWith("its data is in " + aside);
        assertThat(aside.resolve(wal)).hasContent("a write");
        assertThat(Remembered.read(aside).encryptionConfig()).hasContent(keys);
        assertThat(dir().resolve(wal)).doesNotExist();
    }

    @Test
    void aKilledCopyNeverBecomesAnEmptyCluster() {
        start(from(new Backup("-", Optional.empty())), End.KILLED);
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() ->
                            ClusterSetup.start(
                                    new StartPlan(with(Map.of()), StartPlan.Tools.NONE),
                                    this,
                                    new CompletableFuture<>()))
                    .hasMessageContaining("with --from -, didn't finish");
        }
    }

    @Test
    void thePrefixOfABackupIsNeverForgotten() {
        List<String> prefix = List.of("etcd-prefix=/kubernetes.io");
        assertThat(start(from(new Backup("-", Optional.of("/kubernetes.io"))), End.STOPPED))
                .containsEntry(API, prefix);
        assertThat(start(with(Map.of(API, List.of())), End.READY)).containsEntry(API, prefix);
    }

    @Test
    void damagedSettingsAreNamedWithTheirLine() throws IOException {
        start(with(Map.of()), End.READY);
        Path file = dir().resolve(Remembered.FILE);
        Files.writeString(file, "{\n  \"spec\": {\n    \"members\": \"three\"");
        assertThatThrownBy(() -> start(with(Map.of()), End.READY))
                .hasMessage(file + " is damaged in line 3: correct it there");
    }
}
