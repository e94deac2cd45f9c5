package io.jarnetes.cluster.components;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.probe.MemberAction;
import io.jarnetes.cluster.directory.Fault;
import io.jarnetes.cluster.directory.FaultFile;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.directory.SecretivePolicy;
import io.jarnetes.cluster.text.CommandName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No component is started here. */
class MemberFaultsTest {

    private final List<Map<String, Set<Fault>>> duringRestore = new ArrayList<>();

    private MemberFaults faults(Path dir) {
        CommandLines lines = CommandLines.ofLastStart(dir, Remembered.read(dir));
        Components components =
                new Components(
                        lines.all(),
                        _ -> {
                            throw new AssertionError();
                        },
                        _ -> {},
                        _ -> {});
        EtcdMembers members = new EtcdMembers();
        members.register("etcd-1");
        Controls controls =
                new Controls(
                        new SecretivePolicy(),
                        members,
                        components,
                        new Switches(components, lines, Policy.USUAL, _ -> {}),
                        _ -> duringRestore.add(FaultFile.faults(dir)));
        return new MemberFaults(controls, dir, new CommandName("jarnetes"));
    }

    @Test
    void aPolicyCanRefuseToMend(@TempDir Path dir) {
        MemberFaults faults = faults(dir);
        faults.act(MemberAction.CUT, "etcd-1");
        assertThatThrownBy(() -> faults.act(MemberAction.MEND, ""))
                .hasMessage(SecretivePolicy.HINT);
        assertThat(FaultFile.faults(dir)).containsEntry("etcd-1", Set.of(Fault.CUT_OFF));
        faults.act(MemberAction.CONNECT, "etcd-1");
        assertThat(FaultFile.faults(dir)).isEmpty();
    }

    @Test
    void statusSeesNoOldFaultsWhileARestoreWaitsForTheCluster(@TempDir Path dir) {
        MemberFaults faults = faults(dir);
        faults.act(MemberAction.CUT, "etcd-1");
        assertThat(FaultFile.faults(dir)).containsEntry("etcd-1", Set.of(Fault.CUT_OFF));
        faults.restore("staged");
        assertThat(duringRestore).isEqualTo(List.of(Map.of()));
    }
}
