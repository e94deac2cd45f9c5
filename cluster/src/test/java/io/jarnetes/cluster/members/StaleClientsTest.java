package io.jarnetes.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.Failure;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.base.ServerTime;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.components.Component;
import io.jarnetes.cluster.components.Components;
import io.jarnetes.cluster.directory.Ports;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.state.ComponentStatus;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.cluster.text.UserException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which components a member's start restarts. The programs only wait for their stop. */
@SuppressWarnings("NullAway.Init") // set before each test
class StaleClientsTest {
    private static final List<String> MEMBERS = List.of("etcd-1", "etcd-2", "etcd-3");

    @TempDir Path dir;
    private final List<String> launched = new CopyOnWriteArrayList<>();
    private final Set<String> replaced = new HashSet<>();
    private final Set<String> refused = new HashSet<>();
    private Components components;
    private StaleClients clients;

    private record Idle(String name) implements Program {
        @Override
        public int run(Invocation invocation) {
            invocation.stop().join();
            return 0;
        }
    }

    @BeforeEach
    void startAll() {
        ClusterSpec options = ClusterSpec.ephemeral(dir);
        CommandLines lines = new CommandLines(options, Ports.choose(options, Ports.NONE), "id");
        components = new Components(lines.all(), this::launch, _ -> {}, _ -> {});
        clients = new StaleClients(lines, components, _ -> {});
        components.startAll();
        launched.clear();
    }

    @AfterEach
    void stopAll() {
        components.close();
    }

    private Component launch(CommandLines.Line line) {
        String name = line.component();
        if (refused.contains(name)) {
            throw new UserException(new Failure(Failure.Kind.SPLIT, "other data"));
        }
        if (MemberSlot.isName(name)) {
            clients.starting(name, replaced.contains(name));
        }
        launched.add(name);
        return Component.start(line, new Idle(name), dir, new ServerTime());
    }

    private Optional<String> start(String member) {
        return clients.around(() -> components.start(member));
    }

    @Test
    void theRunningClientsRestartOnceWithTheMajority() {
        components.stop("kube-scheduler");
        MEMBERS.forEach(components::stop);
        replaced.addAll(MEMBERS);
        assertThat(start("etcd-1")).isEmpty();
        assertThat(start("etcd-2").orElseThrow()).contains("on a real cluster");
        assertThat(start("etcd-3")).isEmpty();
        assertThat(launched)
                .containsExactly(
                        "etcd-1",
                        "etcd-2",
                        "kube-apiserver",
                        "kube-controller-manager",
                        "node",
                        "etcd-3");
    }

    @Test
    void anOrdinaryStopAndStartRestartsNothing() {
        MEMBERS.forEach(components::stop);
        MEMBERS.forEach(member -> assertThat(start(member)).isEmpty());
        assertThat(launched).isEqualTo(MEMBERS);
    }

    @Test
    void clientsThatRestartAnywayAreNotRestartedTwice() {
        replaced.addAll(MEMBERS);
        List<String> all = components.statuses().stream().map(ComponentStatus::name).toList();
        assertThat(clients.around(() -> components.restart(all, () -> {}))).isEmpty();
        assertThat(launched).isEqualTo(all);
    }

    @Test
    void aRefusedMemberHasFailedUntilItStarts() {
        components.stop("etcd-1");
        refused.add("etcd-1");
        assertThatThrownBy(() -> start("etcd-1")).hasMessage("other data");
        assertThat(components.statuses().getFirst())
                .isEqualTo(
                        new ComponentStatus(
                                "etcd-1", ComponentStatus.State.FAILED, 0, "other data", null));
        assertThat(components.failed()).isNotDone();
        refused.clear();
        assertThat(start("etcd-1")).isEmpty();
        assertThat(components.runs("etcd-1")).isTrue();
    }
}
