package io.jarnetes.tests.kubernetes.histories;

import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Follows etcd, and sees each write before the request that caused it is answered. */
final class Journal implements EtcdKv.Listener {

    /** One write. Null stands for an object that doesn't exist. */
    record Change(String key, @Nullable KubeObject before, @Nullable KubeObject after) {
        @Override
        public String toString() {
            if (before == null || after == null) {
                return key + (before == null ? " was created" : " was removed");
            }
            List<String> fields = new ArrayList<>();
            differences("", before.tree(), after.tree(), fields);
            return key + " changed " + String.join(", ", fields);
        }
    }

    private static final String BY_NODE = "?fieldSelector=spec.nodeName%3D";

    /** Leases are renewed and Events repeated for ever, and the API server repairs IPAddresses. */
    private static final Set<String> RESTLESS = Set.of("Lease", "Event", "IPAddress");

    private final Map<String, KubeObject> objects = new TreeMap<>();

    /** The revision of the last write for each kind, and for the Pods of each node. */
    private final Map<String, Long> lastWrites = new HashMap<>();

    private final List<Change> changes = new ArrayList<>();
    private long revision;

    @Override
    public synchronized void onBatch(EtcdKv.Batch batch) {
        for (EtcdKv.Event event : batch.events()) {
            revision = event.kv().modRevision();
            String key = event.kv().key();
            KubeObject after = event.deleted() ? null : read(event.kv().value());
            KubeObject before = after == null ? objects.remove(key) : objects.put(key, after);
            KubeObject object = after == null ? before : after;
            if (object == null) {
                continue;
            }
            lastWrites.put(object.kind(), revision);
            lastWrites.put(object.kind() + BY_NODE + object.text("spec", "nodeName"), revision);
            if (!RESTLESS.contains(object.kind())
                    && (before == null
                            || after == null
                            || !Trees.same(before.tree(), after.tree()))) {
                changes.add(new Change(key, before, after));
            }
        }
    }

    @Override
    public void onFailure(StorageException failure) {
        throw failure;
    }

    /** The object without what may change at any time. */
    private static KubeObject read(byte[] value) {
        ObjectNode tree = Json.parse(value);
        tree.withObjectProperty("metadata").remove("managedFields");
        if (Trees.text(tree, "kind").equals("Node")) {
            // Simulated kubelets report by the machine's time.
            tree.remove("status");
        }
        for (ObjectNode condition : Trees.objects(tree, "status", "conditions")) {
            if (Trees.text(condition, "type").equals("PodScheduled")) {
                // It counts the nodes at the last attempt, and most changes cause no new one.
                condition.remove("message");
            }
        }
        return KubeObject.of(tree);
    }

    private static void differences(String path, JsonNode one, JsonNode other, List<String> found) {
        if (one.isObject() && other.isObject()) {
            Stream.concat(one.propertyNames().stream(), other.propertyNames().stream())
                    .distinct()
                    .forEach(name ->
                            differences(
                                    path + "." + name, one.path(name), other.path(name), found));
        } else if (!one.equals(other)) {
            found.add("%s from %s to %s".formatted(path, one, other));
        }
    }

    synchronized long revision() {
        return revision;
    }

    synchronized boolean delivered(Informer informer, long seen) {
        String address = informer.address();
        int query = address.indexOf('?');
        String kind = informer.resource().kind();
        return seen
                >= lastWrites.getOrDefault(query < 0 ? kind : kind + address.substring(query), 0L);
    }

    /** The objects that a history {@link History#made}, by their keys. */
    synchronized Map<String, KubeObject> objects() {
        Map<String, KubeObject> made = new TreeMap<>(objects);
        made.values().removeIf(object -> !History.made(object));
        return made;
    }

    /** The changes since the last call. */
    synchronized List<Change> takeChanges() {
        List<Change> taken = List.copyOf(changes);
        changes.clear();
        return taken;
    }
}
