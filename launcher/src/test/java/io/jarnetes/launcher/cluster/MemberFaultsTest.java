package io.jarnetes.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.probe.MemberAction;
import io.jarnetes.launcher.directory.FaultFile;
import io.jarnetes.launcher.directory.Remembered;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No component is started here. */
class MemberFaultsTest {

    @Test
    void statusSeesNoOldFaultsWhileARestoreWaitsForTheCluster(@TempDir Path dir) {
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
        List<Map<String, String>> duringRestore = new ArrayList<>();
        Controls controls =
                new Controls(
                        members,
                        components,
                        new Switches(components, lines, _ -> {}),
                        _ -> duringRestore.add(FaultFile.read(dir)));
        MemberFaults faults = new MemberFaults(controls, dir, "jarnetes");

        faults.act(MemberAction.CUT, "etcd-1");
        assertThat(FaultFile.read(dir)).containsEntry("etcd-1", "cut off");
        faults.restore("staged");
        assertThat(duringRestore).isEqualTo(List.of(Map.of()));
    }
}
