package io.jarnetes.etcd.access.reader;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.BackendOptions;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.mvcc.Mvcc;
import io.jarnetes.etcd.storage.mvcc.kv.KeyRange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotReaderTest {
    @Test
    void namesAreThoseOfTheRevision(@TempDir Path dir) {
        Path file = dir.resolve("db");
        try (Backend backend =
                Backend.open(Disk.real(), file, Options.DEFAULTS, BackendOptions.defaults())) {
            Mvcc store = Mvcc.open(backend, Lessor.open(backend, 1, System::nanoTime));
            for (String key : List.of("é", "b", "a")) {
                store.put(key.getBytes(ISO_8859_1), new byte[1], 0);
            }
            store.deleteRange(KeyRange.of(new byte[] {'b'}));
            store.compact(3);
            backend.commit();
        }
        try (SnapshotReader reader = SnapshotReader.open(file)) {
            assertThat(names(reader, 0)).containsExactly("a", "é");
            assertThat(names(reader, 3)).containsExactly("b", "é");
            assertThatThrownBy(() -> names(reader, 2)).hasMessageContaining("compacted");
            assertThatThrownBy(() -> names(reader, 6)).hasMessageContaining("future");
        }
    }

    private static List<String> names(StoreReader reader, long revision) {
        List<String> names = new ArrayList<>();
        reader.names(revision, names::add);
        return names;
    }
}
