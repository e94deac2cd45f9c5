package io.jarnetes.cluster.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.base.ServerTime;
import io.jarnetes.base.probe.MemberAction;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.components.Component;
import io.jarnetes.cluster.components.Components;
import io.jarnetes.cluster.components.EtcdMembers;
import io.jarnetes.cluster.components.Switches;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.Prompt;
import io.jarnetes.cluster.directory.SecretivePolicy;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.state.ClusterState;
import io.jarnetes.cluster.state.Event;
import io.jarnetes.cluster.state.Fault;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every component is a program that only waits for its stop. */
class ControlTest {

    private record Idle(String name) implements Program {
        @Override
        public int run(Invocation invocation) {
            invocation.stop().join();
            return 0;
        }
    }

    @TempDir Path dir;
    private final List<Map<String, Set<Fault>>> duringRestore = new ArrayList<>();
    private volatile Map<String, Set<Fault>> published = Map.of();
    private Control control;

    @BeforeEach
    void start() {
        CommandLines lines = CommandLines.ofLastStart(dir);
        Components components =
                new Components(
                        lines.all(),
                        line ->
                                Component.start(
                                        line, new Idle(line.program()), dir, new ServerTime()),
                        _ -> {},
                        _ -> published = control.faults());
        EtcdMembers members = new EtcdMembers();
        members.register("etcd-1");
        control =
                new Control(
                        new SecretivePolicy(),
                        members,
                        components,
                        new Switches(components, lines, Policy.USUAL, _ -> {}),
                        _ -> duringRestore.add(published),
                        question -> question + "?");
        components.startAll();
    }

    @AfterEach
    void stop() {
        control.components().close();
    }

    private void act(MemberAction action, String... names) {
        control.execute(new Request.Act(action, List.of(names)));
    }

    @Test
    void aPolicyCanRefuseToMend() {
        act(MemberAction.CUT, "etcd-1");
        assertThatThrownBy(() -> act(MemberAction.MEND)).hasMessage(SecretivePolicy.HINT);
        assertThat(published).containsEntry("etcd-1", Set.of(Fault.CUT_OFF));
        act(MemberAction.CONNECT, "etcd-1");
        assertThat(published).isEmpty();
    }

    @Test
    void statusSeesNoOldFaultsWhileARestoreWaitsForTheCluster() {
        act(MemberAction.CUT, "etcd-1");
        control.execute(new Request.Restore("staged"));
        assertThat(duringRestore).isEqualTo(List.of(Map.of()));
    }

    @Test
    void aFaultEndsWhicheverChannelEndsIt() {
        new ConsoleProbe(control, Prompt.of(dir)).act(MemberAction.STOP, "node-0");
        assertThat(published).isEqualTo(Map.of("node-0", Set.of(Fault.STOPPED)));
        control.execute(Request.start("node-0"));
        assertThat(published).isEmpty();
    }

    @Test
    void nothingIsDoneIfOneNameIsWrong() {
        assertThatThrownBy(() -> act(MemberAction.STOP, "node-0", "node-9"))
                .hasMessageContaining("node-9");
        assertThat(published).isEmpty();
    }

    @Test
    void otherProcessesNeedTheSecretOfTheState() {
        Invocation invocation =
                new Invocation(
                        List.of(), Map.of(), System.out, System.err, new CompletableFuture<>());
        Path data = dir.resolve("data");
        try (DataDirectory directory = DataDirectory.open(data);
                ControlPort port = new ControlPort(control, ClusterSpec.LOOPBACK)) {
            directory
                    .begin(_ -> {})
                    .apply(
                            new Event.Launched(
                                    new ClusterState.Access(
                                            "", port.access("").controlPort(), "guessed")));
            assertThatThrownBy(() ->
                            ControlClient.of(data, Policy.USUAL, invocation, "")
                                    .send(Request.stop("node-0")))
                    .hasMessage("the secret in jarnetes.state is needed");
        }
        try (DataDirectory directory = DataDirectory.open(data);
                ControlPort port = new ControlPort(control, ClusterSpec.LOOPBACK)) {
            directory.begin(_ -> {}).apply(new Event.Launched(port.access("")));
            ControlClient client = ControlClient.of(data, Policy.USUAL, invocation, "");
            assertThat(client.send(new Request.Ask("why"))).isEqualTo("why?");
            assertThat(published).isEmpty();
            client.send(Request.stop("node-0"));
            assertThat(published).containsOnlyKeys("node-0");
            client.send(new Request.Restart(List.of()));
            assertThat(published).isEmpty();
        }
    }
}
