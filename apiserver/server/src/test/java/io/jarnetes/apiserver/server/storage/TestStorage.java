package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import io.jarnetes.apiserver.server.storage.encryption.Encryption;
import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubemodel.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.node.ObjectNode;

/** The storage of one API server, with only Secrets in it. */
public final class TestStorage implements AutoCloseable {

    public static final String PREFIX = "/registry/secrets/";
    private static final GroupVersionKind KIND = new GroupVersionKind("", "v1", "Secret");

    private final Storage storage;
    private final ResourceStorage secrets;

    public TestStorage(EtcdKv kv, Encryption encryption) {
        Storage.Settings plain = Storage.Settings.plain();
        storage =
                new Storage(
                        kv,
                        TreeCodec.of(Schema.builtIn()),
                        object -> {},
                        new Storage.Settings(
                                plain.prefix(),
                                plain.mediaType(),
                                encryption,
                                plain.leaseReuse(),
                                Duration.ZERO,
                                Map.of()),
                        new Supervisor(Log.none(), failure -> {}),
                        Log.none());
        storage.start();
        secrets =
                storage.resource("", "secrets", "secrets", KIND, KIND, VersionConverter.SAME_SHAPE);
    }

    public static ObjectNode secret(String name) {
        return Json.of("kind", "Secret", "apiVersion", "v1", "metadata", Json.of("name", name));
    }

    Storage storage() {
        return storage;
    }

    public ResourceStorage secrets() {
        return secrets;
    }

    /** Secrets in the place of Events, which have no cache. */
    ResourceStorage uncached() {
        return storage.resource("", "events", "events", KIND, KIND, VersionConverter.SAME_SHAPE);
    }

    public void create(String name) {
        secrets.create(PREFIX + name, secret(name), 0);
    }

    /** Writes an object back as it was read, like {@code kubectl replace}. */
    public void rewrite(String key) {
        secrets.update(key, now -> new UpdateStep.Write(Objects.requireNonNull(now).tree(), 0));
    }

    public List<StoredObject> list() {
        return secrets.list(Selection.all(PREFIX), new Lister.Query(-1, Lister.Match.UNSET, 0, ""))
                .items();
    }

    @Override
    public void close() {
        storage.close();
    }
}
