package io.jarnetes.etcd.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ReasonsTest {
    @Test
    void systemErrorsAreWordedAsInGo() {

        assertThat(Reasons.of(new IOException("No space left on device")))
                .isEqualTo("no space left on device");
        assertThat(Reasons.of(new AccessDeniedException("/data/db")))
                .isEqualTo("permission denied");
    }

    /** Uses /dev/full, on which every write fails like on a full disk. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void ofAFullDisk() {
        try (DiskFile full = Disk.real().open(Path.of("/dev/full"), OpenMode.WRITE)) {
            assertThatThrownBy(() -> full.write(ByteBuffer.allocate(1), 0))
                    .isInstanceOf(DiskException.class)
                    .hasMessageEndingWith(": no space left on device");
        }
    }
}
