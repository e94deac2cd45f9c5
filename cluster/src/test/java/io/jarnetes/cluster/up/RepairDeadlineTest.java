package io.jarnetes.cluster.up;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.directory.DirectoryLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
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
    void aCommandOnTheDirectoryGivesTenMinutes(@TempDir Path dir) throws IOException {
        Files.setLastModifiedTime(
                Files.createFile(dir.resolve(DirectoryLock.FILE)), FileTime.fromMillis(0));
        RepairDeadline deadline = new RepairDeadline(DirectoryLock.touched(dir));
        DirectoryLock.touch(dir);
        assertThat(deadline.isOver(ofSeconds(60), DirectoryLock.touched(dir), () -> false))
                .isFalse();
        assertThat(deadline.isOver(ofSeconds(599), DirectoryLock.touched(dir), () -> false))
                .isFalse();
        assertThat(deadline.isOver(ofSeconds(1), DirectoryLock.touched(dir), () -> false)).isTrue();
    }
}
