package io.jarnetes.kubeclient.informers;

import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The memory that all informers of metadata in one program may hold. They follow every resource,
 * also those of aggregated APIs, whose size nothing else limits.
 */
final class MetadataMemory {
    private static final int INSUFFICIENT_STORAGE = 507;

    /** About what an object takes in the maps of the informer and the garbage collector. */
    private static final int OBJECT_BYTES = 512;

    private static final int VALUE_BYTES = 64;

    /** Each informer may always have this part, so that one huge resource doesn't stop all. */
    private static final int ASSURED_PART = 1024;

    private final long maxBytes;
    private final AtomicLong usedBytes = new AtomicLong();

    MetadataMemory(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    static Share unlimited() {
        return new MetadataMemory(Long.MAX_VALUE).share();
    }

    Share share() {
        return new Share();
    }

    /** An estimate, which ignores that trees share their parts. */
    private static long bytes(JsonNode tree) {
        long bytes = VALUE_BYTES + (tree.isString() ? tree.stringValue().length() : 0);
        for (var field : tree.properties()) {
            bytes += field.getKey().length();
        }
        for (JsonNode child : tree) {
            bytes += bytes(child);
        }
        return bytes;
    }

    /** One informer's part. Only the informer's own thread uses it. */
    final class Share {
        private long heldBytes;
        private long listedBytes;

        /**
         * @param before the object that it replaces, if any
         * @throws ApiException if the change doesn't fit
         */
        void check(KubeObject object, @Nullable KubeObject before) {
            require(size(object) - (before == null ? 0 : size(before)), 0);
        }

        /**
         * Counts an object of a list that is still arriving, until {@link #endList}. The list will
         * replace all held objects, so these don't count, or a full informer could never shrink.
         */
        void list(KubeObject object) {
            long more = size(object);
            require(more, heldBytes);
            listedBytes += use(more);
        }

        private void require(long more, long ignored) {
            if (more > 0
                    && usedBytes.get() - ignored + more > maxBytes
                    && heldBytes + listedBytes - ignored + more > maxBytes / ASSURED_PART) {
                String message = "its objects need more memory than the heap allows";
                throw ApiException.of(INSUFFICIENT_STORAGE, Trees.object().put("message", message));
            }
        }

        void endList() {
            listedBytes += use(-listedBytes);
        }

        void add(KubeObject object) {
            heldBytes += use(size(object));
        }

        void remove(KubeObject object) {
            heldBytes += use(-size(object));
        }

        void release() {
            heldBytes += use(-heldBytes);
        }

        private long use(long bytes) {
            usedBytes.addAndGet(bytes);
            return bytes;
        }

        private long size(KubeObject object) {
            // Informers of whole objects have no limit, and shouldn't pay for the estimate.
            return maxBytes == Long.MAX_VALUE ? 0 : OBJECT_BYTES + bytes(object.tree());
        }
    }
}
