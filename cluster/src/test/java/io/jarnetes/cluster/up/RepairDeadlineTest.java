package io.jarnetes.cluster.up;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.directory.RepairFile;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RepairDeadlineTest {

    @Test
    void withoutARepairTheWaitEndsAfterAMinute() {
        RepairDeadline deadline = new RepairDeadline(7);
        assertThat(deadline.isOver(ofSeconds(59), 7, () -> false)).isFalse();
        assertThat(deadline.isOver(ofSeconds(1), 7, () -> false)).isTrue();
    }

    @Test
    void aClusterWithoutAKnownCauseGetsOneMoreMinute() {
        RepairDeadline deadline = new RepairDeadline(7);
        assertThat(deadline.isOver(ofSeconds(60), 7, () -> true)).isFalse();
        assertThat(deadline.isOver(ofSeconds(60), 7, () -> true)).isTrue();
    }

    @Test
    void aCommandOnTheDirectoryGivesTenMinutes(@TempDir Path dir) {
        RepairFile file = new RepairFile(dir);
        assertThat(file.write(false)).isTrue();
        RepairDeadline deadline = new RepairDeadline(file.touched());
        file.touch();
        assertThat(deadline.isOver(ofSeconds(60), file.touched(), () -> false)).isFalse();
        assertThat(deadline.isOver(ofSeconds(599), file.touched(), () -> false)).isFalse();
        assertThat(deadline.isOver(ofSeconds(1), file.touched(), () -> false)).isTrue();
    }
}
