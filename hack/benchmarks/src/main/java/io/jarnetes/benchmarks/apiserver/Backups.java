package io.jarnetes.benchmarks.apiserver;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.BackendOptions;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.mvcc.Mvcc;
import io.jarnetes.etcd.storage.mvcc.RangeOptions;
import io.jarnetes.etcd.storage.mvcc.kv.KeyRange;
import io.jarnetes.etcd.storage.mvcc.kv.KeyValue;
import io.jarnetes.text.Digests;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.util.List;
import java.util.Objects;

/** Makes a large backup by copying one namespace that upstream's API server has written. */
final class Backups {
    /** Its copies have names of the same length, so their protobuf stays valid. */
    static final String NAMESPACE = "team-00000";

    static final int PODS = 50;
    static final int SETTINGS = 20;
    static final int RELEASES = 5;
    static final int RELEASE_BYTES = 24_000;

    /** A Pod is written when it is created, bound and ready. */
    private static final int POD_REVISIONS = 3;

    private Backups() {}

    static void fill(ApiProcess server) throws IOException, InterruptedException {
        ApiObjects.createNamespace(server, NAMESPACE);
        String secret =
                "{\"metadata\":{\"name\":\"release-%d\"},\"data\":{\"release\":\""
                        + "c2Vj".repeat(RELEASE_BYTES / 3)
                        + "\"}}";
        try (ApiConnection connection = server.connect()) {
            create(server, connection, ApiObjects.pods(NAMESPACE), PODS);
            create(server, connection, ApiObjects.configMaps(NAMESPACE), SETTINGS);
            for (int i = 0; i < RELEASES; i++) {
                server.create(
                        connection,
                        ApiObjects.collection(NAMESPACE, "secrets"),
                        ApiObjects.bytes(secret.formatted(i)));
            }
        }
    }

    private static void create(
            ApiProcess server, ApiConnection connection, ApiRequests.Form form, int count) {
        for (int i = 0; i < count; i++) {
            server.create(connection, form.path().of(i), Objects.requireNonNull(form.body().of(i)));
        }
    }

    /**
     * @param db of a stopped member; it grows to that size
     */
    static void grow(Path db, long bytes, Path snapshot) throws IOException {
        Options options = Options.DEFAULTS.withNoSync(true);
        try (Backend backend = Backend.open(Disk.real(), db, options, BackendOptions.defaults())) {
            Mvcc store = Mvcc.open(backend, Lessor.open(backend, 1, System::nanoTime));
            List<KeyValue> originals =
                    store.range(KeyRange.all(), RangeOptions.LATEST).kvs().stream()
                            .filter(kv -> text(kv.key()).contains(NAMESPACE))
                            .toList();
            for (int copy = 1; backend.size() < bytes; copy++) {
                String name = "team-%05d".formatted(copy);
                for (KeyValue kv : originals) {
                    int writes = text(kv.key()).contains("/pods/") ? POD_REVISIONS : 1;
                    for (int i = 0; i < writes; i++) {
                        store.put(renamed(kv.key(), name), renamed(kv.value(), name), 0);
                    }
                }
                backend.commit();
            }
            try (Backend.Snapshot pages = backend.snapshot();
                    var out =
                            new DigestOutputStream(
                                    Files.newOutputStream(snapshot), Digests.sha256())) {
                pages.writeTo(Channels.newChannel(out));
                out.write(out.getMessageDigest().digest());
            }
        }
    }

    private static String text(byte[] bytes) {
        return new String(bytes, ISO_8859_1);
    }

    private static byte[] renamed(byte[] bytes, String namespace) {
        return text(bytes).replace(NAMESPACE, namespace).getBytes(ISO_8859_1);
    }
}
