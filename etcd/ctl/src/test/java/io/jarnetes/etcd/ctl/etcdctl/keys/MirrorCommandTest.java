package io.jarnetes.etcd.ctl.etcdctl.keys;

import static io.jarnetes.etcd.server.start.Hand.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.ctl.exchange.Ctl;
import io.jarnetes.etcd.proto.etcdserverpb.CompactionRequest;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import io.jarnetes.etcd.proto.mvccpb.KeyValue;
import io.jarnetes.etcd.server.start.Hand;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.etcd.server.start.ServerProgram;
import io.jarnetes.tests.support.Eventually;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** {@code etcdctl make-mirror} between two clusters. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MirrorCommandTest {
    private static final DeleteRangeRequest DELETE_ALL =
            DeleteRangeRequest.newBuilder().setKey(utf8("\0")).setRangeEnd(utf8("\0")).build();

    private final List<Ctl.Running> mirrors = new ArrayList<>();

    private Place from;
    private Place to;
    private Server sourceServer;
    private Server targetServer;
    private Hand source;
    private Hand target;

    @BeforeAll
    void start(@TempDir Path folder) {
        ServerProgram ours = ServerProgram.ours("3.6");
        from = Place.cluster(folder.resolve("from"), 1).getFirst();
        to = Place.cluster(folder.resolve("to"), 1).getFirst();
        sourceServer = Server.launch(ours, from, "--unsafe-no-fsync", "--max-txn-ops=2000");
        targetServer = Server.start(ours, to, "--unsafe-no-fsync", "--max-txn-ops=2");
        sourceServer.awaitServing();
        source = sourceServer.hand();
        target = targetServer.hand();
    }

    @AfterEach
    void reset() {
        mirrors.forEach(Ctl.Running::interrupt);
        mirrors.forEach(Ctl.Running::await);
        mirrors.clear();
        source.kv().deleteRange(DELETE_ALL);
        target.kv().deleteRange(DELETE_ALL);
    }

    @AfterAll
    void stop() {
        source.close();
        target.close();
        sourceServer.close();
        targetServer.close();
    }

    private Ctl.Running mirror(String... words) {
        List<String> args =
                new ArrayList<>(
                        List.of(
                                "make-mirror",
                                to.clientUrl(),
                                "--endpoints=" + from.clientUrl(),
                                "--dial-timeout=1m"));
        args.addAll(List.of(words));
        mirrors.add(new Ctl.Ours("3.6").start(args, Map.of(), ""));
        return mirrors.getLast();
    }

    /** Writes the keys in one revision, each with its name as the value. */
    private long put(String... keys) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (String key : keys) {
            txn.addSuccessBuilder()
                    .setRequestPut(PutRequest.newBuilder().setKey(utf8(key)).setValue(utf8(key)));
        }
        return source.kv().txn(txn.build()).getHeader().getRevision();
    }

    /** Everything in the destination, once a key has arrived there. */
    private List<KeyValue> mirroredUpTo(String key) {
        RangeRequest one = RangeRequest.newBuilder().setKey(utf8(key)).build();
        Eventually.until(key + " to arrive", () -> target.kv().range(one).getCount() == 1);
        return target.kv()
                .range(RangeRequest.newBuilder().setKey(utf8("\0")).setRangeEnd(utf8("\0")).build())
                .getKvsList();
    }

    private static String text(KeyValue pair) {
        return pair.getKey().toStringUtf8() + "=" + pair.getValue().toStringUtf8();
    }

    @Test
    void copiesAPrefixAndThenFollowsIt() {
        put("a/1", "a/2", "other");
        Ctl.Running mirror = mirror("--prefix=a/", "--dest-prefix=b/");
        assertThat(mirroredUpTo("b/2"))
                .map(MirrorCommandTest::text)
                .containsExactly("b/1=a/1", "b/2=a/2");
        source.kv().deleteRange(DeleteRangeRequest.newBuilder().setKey(utf8("a/1")).build());
        source.put("a/2", utf8("changed"), 0);
        put("another", "a/3");
        assertThat(mirroredUpTo("b/3"))
                .map(MirrorCommandTest::text)
                .containsExactly("b/2=changed", "b/3=a/3");
        mirror.interrupt();
        assertThat(mirror.await()).isEqualTo(130);
    }

    @Test
    void copiesEachKeyOnceAcrossPages() {
        put(IntStream.rangeClosed(1000, 2001).mapToObj(i -> "k" + i).toArray(String[]::new));
        mirror();
        mirroredUpTo("k2001");
        put("last");
        assertThat(mirroredUpTo("last")).hasSize(1003).allMatch(pair -> pair.getVersion() == 1);
    }

    @Test
    void replaysRevisionsWholeUnlessTheyAreTooLarge() {
        put("a/earlier");
        long first = put("a/1");
        put("a/2", "a/3");
        put("a/4", "a/5", "a/6");
        mirror("--prefix=a/", "--no-dest-prefix", "--rev=" + first, "--max-txn-ops=2");
        List<KeyValue> pairs = mirroredUpTo("6");
        long base = pairs.getFirst().getModRevision();
        assertThat(pairs)
                .map(pair -> pair.getKey().toStringUtf8() + "@" + (pair.getModRevision() - base))
                .containsExactly("1@0", "2@1", "3@1", "4@2", "5@2", "6@3");
    }

    @Test
    void endsWithTheReasonWhenItCannotMirror() {
        long compacted = put("a");
        long large = put("b", "c", "d");
        source.kv().compact(CompactionRequest.newBuilder().setRevision(large).build());
        fails(1, "etcdserver: mvcc: required revision has been compacted", "--rev=" + compacted);
        fails(1, "etcdserver: too many operations in txn request", "--rev=" + large);
        fails(128, "make-mirror takes one destination argument", to.clientUrl());
        fails(
                128,
                "`--dest-prefix` and `--no-dest-prefix` cannot be set at the same time, choose one",
                "--dest-prefix=b/",
                "--no-dest-prefix");
    }

    private void fails(int status, String message, String... words) {
        Ctl.Running mirror = mirror(words);
        assertThat(mirror.await()).as(mirror.err()).isEqualTo(status);
        assertThat(mirror.err()).endsWith("Error: " + message + "\n");
    }
}
