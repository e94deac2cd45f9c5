package io.jarnetes.etcd.server;

import static io.jarnetes.etcd.client.EtcdClient.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.etcd.client.EtcdClient;
import io.jarnetes.etcd.client.EtcdException;
import io.jarnetes.etcd.client.RangeParts;
import io.jarnetes.etcd.client.kv.KeyValue;
import io.jarnetes.etcd.client.kv.Keys;
import io.jarnetes.etcd.client.kv.RangeOptions;
import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.etcd.server.config.EtcdConfig.Compatibility;
import io.jarnetes.tests.support.Eventually;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ranges that are streamed in parts to slow clients. */
final class RangeStreamTest {
    private static final int KEYS = 400;

    /** Large enough that no buffer on the way can hold the whole range. */
    private static final int VALUE_BYTES = 100_000;

    @TempDir Path dir;

    @Test
    void aSlowClientReadsOneRevisionWithoutBlockingOthers() throws Exception {
        try (TestCluster cluster = TestCluster.at(Compatibility.V3_7, dir, 1).startAll()) {
            EtcdClient client = cluster.client();
            long revision = fill(client);
            List<String> keys = new ArrayList<>();
            try (RangeParts parts = client.kv().stream(RangeOptions.prefix(Keys.utf8("k")))) {
                add(keys, Objects.requireNonNull(parts.next()));
                // The stream doesn't see later writes, and its open read doesn't block a
                // compaction.
                await(client.kv().delete(Keys.utf8("k399")));
                BooleanSupplier gone = cluster.server(0).member().stores().backend().viewsGone();
                await(client.kv().put(Keys.utf8("k400"), new byte[0]));
                Eventually.until("the end of all earlier read transactions", gone::getAsBoolean);
                for (var part = parts.next(); part != null; part = parts.next()) {
                    add(keys, part);
                }
            }
            assertThat(keys).hasSize(KEYS).isSorted().doesNotHaveDuplicates().endsWith("k399");

            try (RangeParts parts =
                    client.kv().stream(RangeOptions.prefix(Keys.utf8("k")).atRevision(revision))) {
                parts.next();
                await(client.kv().compact(revision + 2, true));
                assertThatThrownBy(() -> drain(parts))
                        .isInstanceOfSatisfying(
                                EtcdException.class, e -> assertThat(e.isCompacted()).isTrue());
            }
        }
    }

    @Test
    void largeValuesAfterSmallOnesComeInSmallParts() throws Exception {
        try (TestCluster cluster = TestCluster.at(Compatibility.V3_7, dir, 1).startAll()) {
            EtcdClient client = cluster.client();
            for (int i = 10; i < 30; i++) {
                await(client.kv().put(Keys.utf8("k" + i), new byte[i < 20 ? 1 : 1 << 20]));
            }
            try (RangeParts parts = client.kv().stream(RangeOptions.prefix(Keys.utf8("k")))) {
                assertThat(parts.next()).hasSize(10);
                assertThat(parts.next()).hasSize(8);
                assertThat(parts.next()).hasSize(2);
                assertThat(parts.next()).isNull();
            }
        }
    }

    private static void drain(RangeParts parts) {
        while (parts.next() != null) {}
    }

    private static long fill(EtcdClient client) {
        long revision = 0;
        byte[] value = new byte[VALUE_BYTES];
        for (int i = 0; i < KEYS; i++) {
            revision =
                    await(client.kv().put(Keys.utf8("k%03d".formatted(i)), value))
                            .header()
                            .revision();
        }
        return revision;
    }

    private static void add(List<String> keys, List<KeyValue> part) {
        part.forEach(kv -> keys.add(new String(kv.key())));
    }

    @Test
    void olderVersionsDoNotImplementRangeStream() throws Exception {
        try (TestCluster cluster = TestCluster.plain(dir, 1).startAll();
                RangeParts parts =
                        cluster.client().kv().stream(RangeOptions.prefix(Keys.utf8("k")))) {
            assertThatThrownBy(parts::next)
                    .isInstanceOfSatisfying(
                            EtcdException.class,
                            e -> assertThat(e.code()).isEqualTo(Code.UNIMPLEMENTED));
        }
    }
}
