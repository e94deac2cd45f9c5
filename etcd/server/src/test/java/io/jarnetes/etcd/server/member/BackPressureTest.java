package io.jarnetes.etcd.server.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.MessageType;
import io.jarnetes.etcd.server.TestCluster;
import io.jarnetes.etcd.server.apply.ApplyResult;
import io.jarnetes.etcd.server.peer.ReceiveBufferFullException;
import io.jarnetes.etcd.server.peer.ReceiveBuffers;
import io.jarnetes.tests.support.Eventually;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * While one of a member's threads is blocked, the member accepts requests up to a limit and then
 * refuses more.
 */
final class BackPressureTest {
    private static final int GAP = 5_000;
    private static final int BATCH = 500;
    private static final long WAIT_SECONDS = 90;

    @TempDir Path dir;

    @Test
    void aMemberThatAppliesTooSlowlyRefusesProposals() throws Exception {
        try (TestCluster cluster = TestCluster.plain(dir, 1)) {
            cluster.startAll();
            EtcdMember member = cluster.server(0).member();
            CountDownLatch go = new CountDownLatch(1);
            CountDownLatch holds = new CountDownLatch(1);
            CompletableFuture<Boolean> held =
                    member.onApply(stores -> {
                        holds.countDown();
                        return await(go);
                    });
            try {
                assertThat(await(holds)).isTrue();
                long begin = member.applied();
                // The member accepts as many entries as the gap allows, and commits them without
                // applying any.
                fill(member, begin + GAP + 1);
                assertThatThrownBy(put(member)::join)
                        .hasRootCauseMessage("etcdserver: too many requests");
                assertThat(member.applied()).isEqualTo(begin);
            } finally {
                go.countDown();
            }
            assertThat(held.get(WAIT_SECONDS, TimeUnit.SECONDS)).isTrue();
            Eventually.until(
                    "all entries to be applied",
                    () -> member.applied() >= member.raft().committed());
            assertThat(put(member).get(WAIT_SECONDS, TimeUnit.SECONDS)).isNotNull();
        }
    }

    @Test
    void waitingProposalsAreLimited() throws Exception {
        try (TestCluster cluster = TestCluster.plain(dir, 1)) {
            cluster.startAll();
            MemberCore core = cluster.server(0).member().core();
            EtcdMember member = cluster.server(0).member();
            Eventually.until("the start's proposals", () -> core.proposals().pending() == 0);
            CountDownLatch go = new CountDownLatch(1);
            CompletableFuture<Boolean> held = core.raft().ask(driver -> await(go));
            List<CompletableFuture<Message>> taken = new ArrayList<>();
            try {
                while (core.proposals().hasRoom()) {
                    taken.add(put(member));
                }
                assertThat(taken).hasSize(Proposals.MAX_WAITING);
                assertThatThrownBy(put(member)::join)
                        .hasRootCauseMessage("etcdserver: too many requests");
                takesSoManyOf(core, 2, MessageType.MSG_HEARTBEAT_RESP);
                // This doesn't affect other kinds of messages, or other peers.
                takesSoManyOf(core, 2, MessageType.MSG_PROP);
                takesSoManyOf(core, 3, MessageType.MSG_HEARTBEAT_RESP);
            } finally {
                go.countDown();
            }
            assertThat(held.get(WAIT_SECONDS, TimeUnit.SECONDS)).isTrue();
            for (CompletableFuture<Message> put : taken) {
                assertThat(put.get(WAIT_SECONDS, TimeUnit.SECONDS)).isNotNull();
            }
            core.raft().step(message(2, MessageType.MSG_HEARTBEAT_RESP));
            assertThat(put(member).get(WAIT_SECONDS, TimeUnit.SECONDS)).isNotNull();
        }
    }

    private static void takesSoManyOf(MemberCore core, long peer, MessageType type) {
        for (int i = 0; i < ReceiveBuffers.SIZE; i++) {
            core.raft().step(message(peer, type));
        }
        assertThatThrownBy(() -> core.raft().step(message(peer, type)))
                .isInstanceOf(ReceiveBufferFullException.class);
    }

    private static io.jarnetes.etcd.raft.message.Message message(long from, MessageType type) {
        return io.jarnetes.etcd.raft.message.Message.of(type)
                .from(from)
                .entries(
                        type == MessageType.MSG_PROP
                                ? List.of(Entry.proposal(EntryType.NORMAL, Entry.NO_DATA))
                                : List.of())
                .build();
    }

    @Test
    void waitingBytesAreLimited() {
        Proposals proposals = new Proposals(Long.MAX_VALUE);
        long each = Proposals.MAX_WAITING_BYTES / 4;
        for (int i = 0; i < 4; i++) {
            assertThat(proposals.hasRoom()).isTrue();
            proposals.register(i, (int) each, Runnable::run);
        }
        assertThat(proposals.hasRoom()).isFalse();
        proposals.done(0, new ApplyResult(null, null, null));
        proposals.flush();
        assertThat(proposals.hasRoom()).isTrue();
        proposals.register(4, (int) each, Runnable::run);
        proposals.fail(1, new IllegalStateException("no more"));
        assertThat(proposals.hasRoom()).isTrue();
        proposals.register(5, (int) each, Runnable::run);
        proposals.close(new IllegalStateException("the end"));
        assertThat(proposals.hasRoom()).isTrue();
        assertThat(proposals.pending()).isZero();
    }

    /** Writes until this index is committed. The member itself may add a few entries, too. */
    private static void fill(EtcdMember member, long index) {
        for (long at = member.raft().committed(); at < index; at = member.raft().committed()) {
            long next = Math.min(index, at + BATCH);
            for (long i = at; i < next; i++) {
                put(member);
            }
            Eventually.until("commits " + next, () -> member.raft().committed() >= next);
        }
    }

    private static CompletableFuture<Message> put(EtcdMember member) {
        ByteString key = ByteString.copyFromUtf8("key");
        return member.proposeAsRoot(
                InternalRaftRequest.newBuilder().setPut(PutRequest.newBuilder().setKey(key)));
    }

    private static boolean await(CountDownLatch latch) {
        try {
            return latch.await(WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
