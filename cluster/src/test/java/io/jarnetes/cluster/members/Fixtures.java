package io.jarnetes.cluster.members;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.BackendOptions;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.mvcc.Mvcc;
import io.jarnetes.etcd.storage.mvcc.WriteTxn;
import java.nio.file.Path;

public final class Fixtures {
    private Fixtures() {}

    /** Writes a key into a db file, as the application of one more entry of the log. */
    public static Path put(Path db, String key, byte[] value) {
        try (Backend backend =
                Backend.open(
                        Disk.real(),
                        db,
                        // Every restore would copy and hash the usual reserve of 16 MiB.
                        Options.DEFAULTS.withNoSync(true).withSizes(4096, 64 << 10, 1 << 20),
                        BackendOptions.defaults())) {
            Mvcc store = Mvcc.open(backend, Lessor.open(backend, 1, System::nanoTime));
            try (WriteTxn txn = store.write()) {
                txn.put(key.getBytes(UTF_8), value, 0);
            }
            backend.applied(backend.consistentIndex() + 1, 2);
            backend.commit();
        }
        return db;
    }

    public static Path put(Path db, String key, String value) {
        return put(db, key, value.getBytes(UTF_8));
    }
}
