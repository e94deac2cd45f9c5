package io.jarnetes.cluster.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.server.capacity.Stored;
import io.jarnetes.cluster.directory.HeapFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sizes are in MiB. */
final class HeapRecordTest {
    @TempDir Path dir;
    private long stored = 120;

    private HeapRecord startWith(long heap) {
        return new HeapRecord(
                dir, () -> heap << 20, () -> Optional.of(new Stored(100, stored << 20)));
    }

    @Test
    void onlyASmallerHeapIsQuestioned() {
        startWith(4096).close();
        assertThat(startWith(4096).check()).isEmpty();
        assertThat(startWith(2048).check()).isEmpty();
        assertThat(startWith(256).check().orElseThrow()).contains("Warning", "-Xmx4096m");
        assertThatThrownBy(startWith(128)::check).hasMessageContaining("-Xmx4096m");
    }

    @Test
    void aSmallerHeapCountsOnceItHasLasted() {
        startWith(4096).close();
        HeapRecord smaller = startWith(256);
        for (int i = 0; i < HeapRecord.LOADING_UPDATES; i++) {
            smaller.update();
        }
        assertThat(startWith(256).check()).isPresent();
        smaller.update();
        assertThat(startWith(256).check()).isEmpty();
    }

    @Test
    void aCleanUpIsRecordedButCachesThatStillLoadAreNot() {
        startWith(256).close();
        HeapRecord again = startWith(256);
        stored = 1;
        again.update();
        assertThatThrownBy(startWith(128)::check).hasMessageContaining("120 MiB of objects");
        stored = 120;
        again.update();
        stored = 1;
        again.close();
        assertThat(startWith(128).check()).isEmpty();
    }

    @Test
    void aLabHasNoFileAndADamagedOneIsIgnored() throws IOException {
        stored = 1;
        startWith(256).close();
        assertThat(dir).isEmptyDirectory();
        Files.writeString(HeapFile.path(dir), "a b c");
        assertThat(startWith(64).check()).isEmpty();
    }
}
