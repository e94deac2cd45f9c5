package io.jarnetes.testhost.reset;

import io.jarnetes.etcd.client.kv.KeyValue;
import io.jarnetes.etcd.client.kv.Op;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes the writes that restore {@code /registry} to an earlier state.
 *
 * <p>Leases of system components aren't restored: their holders would take an older lease for that
 * of a rival. Keys that etcd removes by itself after a while, such as events, aren't restored once
 * they are gone.
 */
final class Restoration {

    static final String PREFIX = "/registry/";

    private static final List<String> ALWAYS_CURRENT =
            List.of(
                    PREFIX + "leases/kube-system/",
                    PREFIX + "leases/kube-node-lease/",
                    PREFIX + "masterleases/");

    /**
     * Objects of each of these resources may depend on those before it in the list, and on objects
     * of any other resource.
     */
    private static final List<String> DEPENDENTS =
            List.of(PREFIX + "replicasets/", PREFIX + "pods/", PREFIX + "events/");

    private record Step(int rank, String key, Op op) {}

    private Restoration() {}

    /** Whether a key is restored at all. */
    static boolean covers(byte[] key) {
        String name = name(key);
        return ALWAYS_CURRENT.stream().noneMatch(name::startsWith);
    }

    /**
     * The operations, in the order in which watches should see them. Owners are deleted before
     * their dependents, since an existing ReplicaSet would replace deleted Pods. They are restored
     * after their dependents, since a ReplicaSet without Pods would create new ones.
     *
     * @param then the keys to restore
     * @param now all present keys
     */
    static List<Op> operations(List<KeyValue> then, List<KeyValue> now) {
        Map<String, KeyValue> missing = new HashMap<>();
        for (KeyValue kv : then) {
            if (covers(kv.key())) {
                missing.put(name(kv.key()), kv);
            }
        }
        List<Step> steps = new ArrayList<>();
        for (KeyValue kv : now) {
            if (!covers(kv.key())) {
                continue;
            }
            String name = name(kv.key());
            KeyValue before = missing.remove(name);
            if (before == null) {
                steps.add(new Step(rank(name), name, Op.delete(kv.key())));
            } else if (!Arrays.equals(before.value(), kv.value())) {
                steps.add(put(name, before, kv.lease() != 0));
            }
        }
        missing.forEach((name, kv) -> {
            if (kv.lease() == 0) {
                steps.add(put(name, kv, false));
            }
        });
        steps.sort(Comparator.comparingInt(Step::rank).thenComparing(Step::key));
        return steps.stream().map(Step::op).toList();
    }

    /** The keys that the operations write. */
    static List<String> keys(List<Op> operations) {
        return operations.stream()
                .map(op -> op instanceof Op.Put put ? put.key() : ((Op.Delete) op).key())
                .map(Restoration::name)
                .toList();
    }

    private static Step put(String name, KeyValue kv, boolean keepLease) {
        Op op = new Op.Put(kv.key(), kv.value(), 0, false, false, keepLease);
        return new Step(-rank(name), name, op);
    }

    private static int rank(String name) {
        for (int i = 0; i < DEPENDENTS.size(); i++) {
            if (name.startsWith(DEPENDENTS.get(i))) {
                return i + 1;
            }
        }
        return 0;
    }

    /** Converts each byte to one character, so that names sort in the same order as keys. */
    private static String name(byte[] key) {
        return new String(key, StandardCharsets.ISO_8859_1);
    }
}
