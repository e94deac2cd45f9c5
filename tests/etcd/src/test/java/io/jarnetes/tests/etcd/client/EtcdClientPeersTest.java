package io.jarnetes.tests.etcd.client;

import static io.jarnetes.etcd.client.EtcdClient.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.client.EtcdClient;
import io.jarnetes.etcd.client.EtcdClientConfig;
import io.jarnetes.etcd.client.EtcdException;
import io.jarnetes.etcd.client.KvClient;
import io.jarnetes.etcd.client.WatchListener;
import io.jarnetes.etcd.client.WatchOptions;
import io.jarnetes.etcd.client.kv.Compare;
import io.jarnetes.etcd.client.kv.KeyValue;
import io.jarnetes.etcd.client.kv.Keys;
import io.jarnetes.etcd.client.kv.Op;
import io.jarnetes.etcd.client.kv.OpResult;
import io.jarnetes.etcd.client.kv.RangeOptions;
import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.ServerProgram;
import io.jarnetes.etcd.server.start.Servers;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("etcd")
class EtcdClientPeersTest {
    private static final byte[] A = Keys.utf8("a");
    private static final byte[] B = Keys.utf8("b");

    @TempDir Path dir;

    private interface Scenario {
        void run(Servers etcd, EtcdClient client) throws Exception;
    }

    private void with(int members, Scenario scenario) throws Exception {
        var loops = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
        List<Place> places = Place.cluster(dir, members);
        try (Servers etcd = Servers.start(ServerProgram.theirs("3.5.30"), places)) {
            var config =
                    EtcdClientConfig.of(places.stream().map(Place::client).toList(), null)
                            .withRequestTimeout(Duration.ofSeconds(15));
            try (EtcdClient client = new EtcdClient(config, loops)) {
                scenario.run(etcd, client);
            }
        } finally {
            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
        }
    }

    @Test
    void keysTransactionsAndCompaction() throws Exception {
        with(
                1,
                (etcd, client) -> {
                    waitForLeader(client);
                    KvClient kv = client.kv();
                    assertThat(await(kv.put(A, Keys.utf8("1"))).header().revision()).isEqualTo(2);
                    KeyValue got = Objects.requireNonNull(await(kv.get(A)).first());
                    assertThat(new String(got.value())).isEqualTo("1");
                    var create =
                            new Op.Txn(
                                    List.of(Compare.modRevisionIs(A, 0)),
                                    List.of(Op.put(A, B)),
                                    List.of(Op.get(A)));
                    OpResult.Txn refused = await(kv.txn(create));
                    assertThat(refused.succeeded()).isFalse();
                    assertThat(((OpResult.Range) refused.results().getFirst()).kvs()).hasSize(1);
                    await(kv.put(B, B));
                    assertThat(await(kv.range(RangeOptions.prefix(new byte[0]))).count())
                            .isEqualTo(2);
                    assertThat(await(kv.delete(A)).deleted()).isEqualTo(1);
                    await(kv.compact(4, true));
                    assertThatThrownBy(() -> await(kv.range(RangeOptions.key(A).atRevision(2))))
                            .isInstanceOfSatisfying(
                                    EtcdException.class, e -> assertThat(e.isCompacted()).isTrue());
                });
    }

    @Test
    void aKeyIsAttachedToAGrantedLease() throws Exception {
        with(
                1,
                (etcd, client) -> {
                    waitForLeader(client);
                    long id = await(client.lease().grant(3600, 0)).id();
                    await(client.kv().put(new Op.Put(A, A, id, false, false, false)));
                    assertThat(await(client.kv().get(A)).kvs().getFirst().lease()).isEqualTo(id);
                });
    }

    @Test
    void aWatchContinuesAtAnotherMember() throws Exception {
        with(
                3,
                (etcd, client) -> {
                    waitForLeader(client);
                    Recorder recorder = new Recorder();
                    try (var watch = client.watch().start(WatchOptions.prefix(A), recorder)) {
                        recorder.next("created");
                        int sent = 0;
                        for (int killed = 0; killed < 3; killed++) {
                            putRetrying(client, sent++);
                            etcd.get(killed).end(true);
                            putRetrying(client, sent++);
                            etcd.relaunch(killed);
                            putRetrying(client, sent++);
                        }
                        List<Long> seen = new ArrayList<>();
                        while (seen.size() < sent) {
                            seen.add(recorder.nextEvent());
                        }
                        assertThat(seen).isSorted().doesNotHaveDuplicates();
                        watch.requestProgress();
                        recorder.next("progress");
                    }
                    recorder.next("closed 0");
                });
    }

    /** One of the three is the leader, and one has the watch. */
    @Test
    void noWriteOrWatchWaitsForAPausedMember() throws Exception {
        with(
                3,
                (etcd, client) -> {
                    client.avoidUnhealthyMembers(B, Log.none());
                    waitForLeader(client);
                    Recorder recorder = new Recorder();
                    client.watch().start(WatchOptions.key(A), recorder);
                    recorder.next("created");
                    for (int paused = 0; paused < 3; paused++) {
                        etcd.get(paused).signal("STOP");
                        long last = putThirtyInARow(client);
                        long seen;
                        do {
                            seen = recorder.nextEvent();
                        } while (seen < last);
                        etcd.get(paused).signal("CONT");
                    }
                });
    }

    /** Returns the last revision. Writes may be given up on the way, but none may time out. */
    private static long putThirtyInARow(EtcdClient client) {
        long revision = 0;
        for (int inARow = 0; inARow < 30; ) {
            try {
                revision = await(client.kv().put(A, A)).header().revision();
                inARow++;
            } catch (EtcdException e) {
                assertThat(e.code()).as("%s", e).isNotEqualTo(Code.DEADLINE_EXCEEDED);
                inARow = 0;
            }
        }
        return revision;
    }

    @Test
    void aWatchOfACompactedRevisionFails() throws Exception {
        with(
                1,
                (etcd, client) -> {
                    waitForLeader(client);
                    await(client.kv().put(A, A));
                    await(client.kv().put(A, B));
                    await(client.kv().compact(3, false));
                    Recorder recorder = new Recorder();
                    client.watch().start(WatchOptions.key(A).from(1), recorder);
                    recorder.next(
                            "closed 3 io.jarnetes.etcd.client.EtcdException: etcdserver: mvcc:"
                                    + " required revision has been compacted");
                });
    }

    private static void putRetrying(EtcdClient client, int i) {
        for (int attempt = 0; ; attempt++) {
            try {
                await(client.kv().put(Keys.utf8("a" + i), A));
                return;
            } catch (EtcdException e) {
                if (attempt > 20) {
                    throw e;
                }
            }
        }
    }

    private static void waitForLeader(EtcdClient client) {
        await(client.kv().get(A));
    }

    private static final class Recorder implements WatchListener {
        private final BlockingQueue<Object> heard = new LinkedBlockingQueue<>();

        @Override
        public void onCreated(long revision) {
            heard.add("created");
        }

        @Override
        public void onEvents(long revision, List<Event> events) {
            events.forEach(e -> heard.add(e.kv().modRevision()));
        }

        @Override
        public void onProgress(long revision) {
            heard.add("progress");
        }

        @Override
        public void onClosed(long compactRevision, @Nullable EtcdException reason) {
            heard.add("closed " + compactRevision + (reason == null ? "" : " " + reason));
        }

        void next(String wanted) throws InterruptedException {
            Object got;
            do {
                got = heard("waiting for " + wanted);
            } while (!wanted.equals(got));
        }

        long nextEvent() throws InterruptedException {
            Object got;
            do {
                got = heard("waiting for an event");
                assertThat(String.valueOf(got)).doesNotStartWith("closed");
            } while (!(got instanceof Long));
            return (Long) got;
        }

        private Object heard(String why) throws InterruptedException {
            return Objects.requireNonNull(heard.poll(20, TimeUnit.SECONDS), why);
        }
    }
}
