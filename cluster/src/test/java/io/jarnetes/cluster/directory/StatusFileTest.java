package io.jarnetes.cluster.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Failure;
import io.jarnetes.base.Failure.Kind;
import io.jarnetes.launcher.ComponentStatus;
import io.jarnetes.launcher.ComponentStatus.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code up} records for {@code status}, which may be of another release. */
class StatusFileTest {
    @TempDir Path dir;

    @Test
    void aFailureKeepsItsParts() throws IOException {
        Failure failure = new Failure(Kind.SPLIT, "a\tb", "a; b", "c; d");
        ComponentStatus status =
                new ComponentStatus("etcd-1", State.FAILED, 0, failure.text(), null);
        List<StatusFile.Entry> entries = List.of(new StatusFile.Entry(status, failure));
        StatusFile.write(dir, entries);
        assertThat(StatusFile.entries(dir)).isEqualTo(entries);
    }

    @ParameterizedTest
    @ValueSource(strings = {"corrupt", "corrupt\037A_LATER_KIND\037\037corrupt\037"})
    void aMissingOrUnknownKindIsNoDamage(String reason) throws IOException {
        Files.writeString(dir.resolve("jarnetes.status"), "etcd-1\tFAILED\t0\t\t" + reason + "\n");
        assertThat(StatusFile.entries(dir).getFirst().failure())
                .isEqualTo(new Failure(Kind.OTHER, "corrupt"));
        assertThat(StatusFile.read(dir).getFirst().lastReason().contains("older release"))
                .isEqualTo(reason.equals("corrupt"));
    }

    @Test
    void faultsKeepTheirReleasedFormat() throws IOException {
        String text =
                "etcd-1\tpaused and cut off and slowed by 200 ms\netcd-2\tkilled\nnode-0\tstopped\n";
        Path file = Files.writeString(dir.resolve("jarnetes.faults"), text);
        Map<String, Set<Fault>> faults = FaultFile.faults(dir);
        assertThat(faults.get("etcd-1")).containsExactly(Fault.PAUSED, Fault.CUT_OFF, Fault.SLOWED);
        FaultFile.write(dir, faults);
        assertThat(file).hasContent(text);
    }
}
