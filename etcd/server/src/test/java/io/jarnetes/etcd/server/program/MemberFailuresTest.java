package io.jarnetes.etcd.server.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Failure;
import io.jarnetes.base.Failure.Kind;
import io.jarnetes.etcd.storage.disk.DiskException;
import io.jarnetes.etcd.storage.disk.FileLockedException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberFailuresTest {
    private static final Path FILE = Path.of("corruption-lab/denied/member/wal/0.wal");

    @ParameterizedTest
    @CsvSource({
        "No space left on device, DISK_UNWRITABLE, DISK_UNWRITABLE",
        "Too many open files, DATA_INACCESSIBLE, CRASH",
        "Operation not permitted, DATA_INACCESSIBLE, CRASH",
        "Keine Berechtigung, DATA_INACCESSIBLE, CRASH",
        "Not a directory, DATA_MISSING, DATA_VANISHED"
    })
    void theSystemsErrorDecides(String reason, Kind atTheStart, Kind later) {
        IOException cause = new FileSystemException(FILE.toString(), null, reason);
        Failure failure =
                MemberFailures.of("failed", new DiskException(FILE, "cannot open", cause));
        assertThat(failure.kind()).isEqualTo(atTheStart);
        assertThat(failure.afterStart().kind()).isEqualTo(later);
    }

    @Test
    void aLockedFileIsNoDamage() {
        assertThat(MemberFailures.of("failed", new FileLockedException(FILE)).kind())
                .isEqualTo(Kind.DATA_INACCESSIBLE);
    }
}
