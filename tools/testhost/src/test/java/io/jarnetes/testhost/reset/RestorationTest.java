package io.jarnetes.testhost.reset;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.client.kv.KeyValue;
import io.jarnetes.etcd.client.kv.Op;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RestorationTest {

    private static KeyValue kv(String key, String value, long lease) {
        return new KeyValue(bytes("/registry/" + key), bytes(value), 1, 1, 1, lease);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static List<String> steps(List<KeyValue> then, List<KeyValue> now) {
        return Restoration.operations(then, now).stream()
                .map(op ->
                        switch (op) {
                            case Op.Put put ->
                                    "put "
                                            + text(put.key())
                                            + "="
                                            + text(put.value())
                                            + (put.ignoreLease() ? " with its lease" : "");
                            case Op.Delete delete -> "delete " + text(delete.key());
                            default -> op.toString();
                        })
                .map(step -> step.replace("/registry/", ""))
                .toList();
    }

    @Test
    void writesOnlyWhatDiffers() {
        assertThat(
                        steps(
                                List.of(kv("a", "1", 0), kv("b", "1", 0), kv("c", "1", 0)),
                                List.of(kv("b", "2", 0), kv("c", "1", 0), kv("d", "1", 0))))
                .containsExactly("put a=1", "put b=1", "delete d");
    }

    @Test
    void ownersAreDeletedFirstAndCreatedLast() {
        List<KeyValue> all =
                List.of(
                        kv("deployments/n/d", "", 0),
                        kv("events/n/e", "", 0),
                        kv("namespaces/n", "", 0),
                        kv("pods/n/p", "", 0),
                        kv("replicasets/n/r", "", 0),
                        kv("services/specs/n/s", "", 0));
        assertThat(steps(all, List.of()))
                .containsExactly(
                        "put events/n/e=",
                        "put pods/n/p=",
                        "put replicasets/n/r=",
                        "put deployments/n/d=",
                        "put namespaces/n=",
                        "put services/specs/n/s=");
        assertThat(steps(List.of(), all))
                .containsExactly(
                        "delete deployments/n/d",
                        "delete namespaces/n",
                        "delete services/specs/n/s",
                        "delete replicasets/n/r",
                        "delete pods/n/p",
                        "delete events/n/e");
    }

    @Test
    void leasesOfTheSystemAreKept() {
        List<KeyValue> then = List.of(kv("leases/kube-system/scheduler", "old", 0));
        List<KeyValue> now =
                List.of(
                        kv("leases/kube-node-lease/node-0", "new", 0),
                        kv("leases/kube-system/scheduler", "new", 0),
                        kv("leases/mine/operator", "new", 0),
                        kv("masterleases/10.0.0.1", "new", 7));
        assertThat(steps(then, now)).containsExactly("delete leases/mine/operator");
    }

    @Test
    void expiringObjectsKeepTheirLease() {
        assertThat(
                        steps(
                                List.of(kv("events/gone", "1", 7), kv("events/there", "1", 7)),
                                List.of(kv("events/there", "2", 8))))
                .containsExactly("put events/there=1 with its lease");
    }

    @Test
    void anyStateCanBeRestored() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            List<KeyValue> then = some(random);
            List<KeyValue> now = some(random);
            Map<String, String> store = state(now);
            for (Op op : Restoration.operations(then, now)) {
                switch (op) {
                    case Op.Put put -> store.put(text(put.key()), text(put.value()));
                    case Op.Delete delete -> store.remove(text(delete.key()));
                    default -> throw new AssertionError(op.toString());
                }
            }
            assertThat(store).as("seed " + seed).isEqualTo(state(then));
        }
    }

    private static List<KeyValue> some(Random random) {
        List<KeyValue> some = new ArrayList<>();
        for (String resource : List.of("deployments", "pods", "replicasets", "ünïcode")) {
            for (int i = 0; i < 9; i++) {
                if (random.nextBoolean()) {
                    some.add(kv(resource + "/" + i, "" + random.nextInt(3), 0));
                }
            }
        }
        return some;
    }

    private static Map<String, String> state(List<KeyValue> kvs) {
        Map<String, String> state = new TreeMap<>();
        kvs.forEach(kv -> state.put(text(kv.key()), text(kv.value())));
        return state;
    }
}
