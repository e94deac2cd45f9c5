package io.jarnetes.backup.export;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.jarnetes.apiserver.server.storage.codec.StoredValues.Content;
import io.jarnetes.backup.registry.Registry;
import io.jarnetes.etcd.access.reader.Pair;
import java.nio.ByteBuffer;
import java.util.Objects;
import tools.jackson.databind.node.ObjectNode;

/** Keeps decoded values, because an export looks at each object several times. */
final class Decoded {
    /** Of stored bytes. Their trees take about ten times as much. */
    private static final long MAX_BYTES = Math.min(4 << 20, Runtime.getRuntime().maxMemory() / 128);

    /** Salvaged writes can share a revision, so only the bytes identify a value. */
    private record Stored(String key, ByteBuffer value) {}

    private final Registry registry;
    private final Cache<Stored, Content> known =
            CacheBuilder.newBuilder()
                    .concurrencyLevel(1)
                    .maximumWeight(MAX_BYTES)
                    .weigher((Stored stored, Content _) ->
                            stored.key().length() + stored.value().capacity())
                    .build();

    Decoded(Registry registry) {
        this.registry = registry;
    }

    /** As {@link Registry#portable}. The caller may change the object. */
    Content of(Pair pair) {
        Stored stored =
                new Stored(pair.key(), ByteBuffer.wrap(Objects.requireNonNull(pair.value())));
        Content content = known.getIfPresent(stored);
        if (content == null) {
            content = registry.portable(pair, Manifest::removeReports);
            known.put(stored, content);
        }
        ObjectNode object = content.object();
        return object == null
                ? content
                : new Content(
                        content.format(), object.deepCopy(), content.plain(), content.partial());
    }
}
