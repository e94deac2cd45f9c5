package io.jarnetes.launcher.snapshots;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.client.WatchListener.Event;
import io.jarnetes.etcd.client.kv.Compare;
import io.jarnetes.etcd.client.kv.KeyValue;
import io.jarnetes.etcd.client.kv.Op;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OrphanCollectorTest {

    private static final String POD = "0a1b2c3d-0000-4000-8000-00000000000a";
    private static final String NODE = "0a1b2c3d-0000-4000-8000-00000000000b";

    private final List<Op.Txn> removals = new ArrayList<>();
    private final OrphanCollector orphans = new OrphanCollector(removals::add);

    private static KeyValue kv(String key, String value, long created) {
        return new KeyValue(bytes("/registry/" + key), bytes(value), created, 9, 1, 0);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void written(String key, String value, long created) {
        orphans.show(new Event(false, kv(key, value, created), null));
    }

    @Test
    void findsIdsInAnyFormat() {
        assertThat(ObjectIds.in(bytes("{\"uid\":\"" + POD + "\"}\n$" + NODE + "-1 a-b-c-d " + POD)))
                .containsExactlyInAnyOrder(POD, NODE);
        assertThat(ObjectIds.in(bytes("0a1b2c3d-0000-4000-8000-0000000-000a"))).isEmpty();
        assertThat(ObjectIds.in(bytes(POD.substring(1)))).isEmpty();
    }

    @Test
    void removesOnlyNewObjectsAboutRemovedOnes() {
        written("events/default/early", POD, 9);
        assertThat(removals).isEmpty();
        orphans.expect(List.of(kv("pods/default/p", POD + " on " + NODE, 1)), Set.of(NODE));
        written("events/default/node", NODE, 9);
        written("endpointslices/default/s", POD, 1);
        written("leases/kube-system/l", POD, 9);
        assertThat(removals).isEmpty();
        written("events/default/late", POD, 9);
        assertThat(removals).hasSize(1);
        Op.Txn removal = removals.getFirst();
        assertThat(removal.success()).hasSize(1).first().isInstanceOf(Op.Delete.class);
        assertThat(removal.compares()).extracting(Compare::number).containsExactly(9L);
    }

    @Test
    void objectsAboutRestoredOnesAreKept() {
        orphans.expect(List.of(kv("pods/default/p", POD, 1)), Set.of());
        orphans.expect(List.of(), Set.of(POD));
        written("events/default/late", POD, 9);
        assertThat(removals).isEmpty();
    }
}
