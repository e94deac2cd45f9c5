package io.jarnetes.backup.writes;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.backup.values.KeyText;
import io.jarnetes.backup.values.Ref;
import io.jarnetes.backup.values.Value;
import io.jarnetes.etcd.access.reader.ReadException;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Follows objects' owners to the top: from a Pod through its ReplicaSet to the Deployment. */
final class Owners {
    private static final int MAX_ROOTS = 10_000;

    /** Owners may form a cycle. */
    private static final int MAX_LOOKUPS = 3;

    /** The kinds that are usually in the middle of a chain, and so are worth a read. */
    private static final Map<String, String> PREFIXES =
            Map.of(
                    "ReplicaSet",
                    "/registry/replicasets/",
                    "Job",
                    "/registry/jobs/",
                    "Pod",
                    "/registry/pods/");

    /** By UID, the least recently used first; guarded by {@code this}. */
    private final LinkedHashMap<String, Ref> roots = new LinkedHashMap<>(16, 0.75f, true);

    private final StoreReader store;
    private final StoredValues values;

    Owners(StoreReader store, StoredValues values) {
        this.store = store;
        this.values = values;
    }

    static @Nullable Ref owner(ObjectNode object) {
        Ref self = Ref.of(object);
        if (self.kind().equals("Event")
                && object.get("involvedObject") instanceof ObjectNode about) {
            return Ref.to(about, Ref.text(about, "/namespace"));
        }
        JsonNode chosen = null;
        for (JsonNode each : object.at("/metadata/ownerReferences")) {
            if (chosen == null || each.path("controller").booleanValue(false)) {
                chosen = each;
            }
        }
        return chosen == null
                ? null
                : Ref.to(chosen, Ref.text(chosen, "/kind").equals("Node") ? "" : self.namespace());
    }

    Ref root(ObjectNode object) {
        return root(object, MAX_LOOKUPS);
    }

    private Ref root(ObjectNode object, int lookups) {
        Ref self = Ref.of(object);
        Ref owner = owner(object);
        if (owner == null) {
            return remember(self, self);
        }
        Ref root = known(owner);
        if (root == null) {
            ObjectNode stored = lookups == 0 ? null : read(owner);
            root = stored == null ? remember(owner, owner) : root(stored, lookups - 1);
        }
        return remember(self, root);
    }

    private @Nullable ObjectNode read(Ref owner) {
        String prefix = PREFIXES.get(owner.kind());
        if (prefix == null) {
            return null;
        }
        try {
            String key = KeyText.parse(prefix + owner.namespace() + "/" + owner.name());
            ObjectNode found = Value.of(store.get(key, 0), values).object();
            return found != null && Ref.of(found).uid().equals(owner.uid()) ? found : null;
        } catch (ReadException e) {
            // The chain then ends at this owner.
            return null;
        }
    }

    private synchronized @Nullable Ref known(Ref object) {
        return roots.get(object.uid());
    }

    private synchronized Ref remember(Ref object, Ref root) {
        if (!object.uid().isEmpty()) {
            roots.put(object.uid(), root);
        }
        if (roots.size() > MAX_ROOTS) {
            roots.pollFirstEntry();
        }
        return root;
    }
}
