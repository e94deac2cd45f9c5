package io.jarnetes.inspect.salvage;

import static io.jarnetes.inspect.salvage.ExampleMember.entry;
import static io.jarnetes.inspect.salvage.ExampleMember.find;
import static io.jarnetes.inspect.salvage.ExampleMember.history;
import static io.jarnetes.inspect.salvage.Requests.delete;
import static io.jarnetes.inspect.salvage.Requests.grant;
import static io.jarnetes.inspect.salvage.Requests.noSpace;
import static io.jarnetes.inspect.salvage.Requests.put;
import static io.jarnetes.inspect.salvage.Requests.revoke;
import static io.jarnetes.inspect.salvage.Requests.touch;
import static io.jarnetes.inspect.salvage.Requests.when;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.proto.etcdserverpb.AuthEnableRequest;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.HardState;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.wal.WalSalvage;
import io.jarnetes.etcd.storage.wal.WalSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SalvagedWalTest {
    @TempDir Path dir;
    private ExampleMember member;

    @BeforeEach
    void start() {
        member = new ExampleMember(dir, 4096);
    }

    @AfterEach
    void stop() {
        member.close();
    }

    private static void damage(Path wal, String text) throws IOException {
        Path segment = WalSalvage.segments(Disk.real(), wal).getFirst();
        byte[] bytes = Files.readAllBytes(segment);
        bytes[find(bytes, text)] = '?';
        Files.write(segment, bytes);
    }

    private void heartbeats() {
        IntStream.range(0, 8).forEach(_ -> member.save("lease", "at" + member.store.revision()));
    }

    @Test
    void aWholeWalDecidesEveryRequest() throws IOException {
        member.apply(when("a", 0, put("a", "created")), when("a", 0, put("a", "exists")));
        member.apply(when("a", 2, put("a", "updated")), when("a", 2, put("a", "conflict")));
        member.apply(noSpace(true), put("a", "full"), delete("a", "b"), noSpace(false));
        member.apply(put("a", "unleased", 7), grant(7), put("a", "leased", 7), revoke(7));
        member.apply(
                touch("a"),
                when("b", 0, when("a", 5, put("a", "then"), put("a", "else"))),
                touch("a"));
        SalvagedStore store = member.salvage(null, member.wal(0));
        assertThat(history(store, "a"))
                .containsExactly(
                        "2 created WAL",
                        "3 updated WAL",
                        "4 deleted WAL",
                        "5 leased WAL",
                        "6 deleted WAL",
                        "7 else WAL",
                        "8 else WAL");
        assertThat(store.position().revision()).isEqualTo(member.store.revision());
    }

    @Test
    void replacedEntriesAreLeftOutAndUncommittedOnesAreUncertain() throws IOException {
        Path folder =
                member.wal(wal -> {
                    wal.save(
                            new HardState(2, 0, 1),
                            List.of(entry(2, 1, put("a", "1")), entry(2, 2, put("b", "replaced"))));
                    wal.save(
                            new HardState(3, 0, 2),
                            List.of(
                                    entry(3, 2, put("b", "winner")),
                                    entry(3, 3, put("c", "1")),
                                    entry(3, 4, delete("a", ""))));
                });
        try (SalvagedStore store = member.salvage(null, folder)) {
            assertThat(history(store, "a")).containsExactly("2 1 WAL deleted?");
            assertThat(history(store, "b")).containsExactly("3 winner WAL");
            assertThat(history(store, "c")).containsExactly("~ 1 WAL UNCOMMITTED");
        }
        damage(folder, "winner");
        assertThat(history(member.salvage(null, folder), "b"))
                .singleElement()
                .asString()
                .startsWith("~ replaced WAL UNCOMMITTED");
    }

    @Test
    void aPurgedWalIsDecidedByItsAnchors() throws IOException {
        member.save("old", "1");
        member.save("kept", "1");
        heartbeats();
        member.apply(when("kept", 0, put("kept", "exists")));
        heartbeats();
        member.save("shop", "created");
        member.save("shop", "updated");
        member.apply(when("shop", 20, put("shop", "conflict")));
        member.save("old", "2");
        member.apply(when("old", 2, put("old", "conflict")));
        member.remove("shop");
        member.remove("old");
        heartbeats();
        SalvagedStore both = member.salvage(member.withoutHistory(), member.wal(5));
        for (SalvagedStore store : List.of(both, member.salvage(null, member.wal(5)))) {
            assertThat(history(store, "shop"))
                    .containsExactly("20 created WAL", "21 updated WAL", "23 deleted WAL");
            assertThat(history(store, "old")).containsExactly("22 2 WAL", "24 deleted WAL");
        }
        assertThat(history(both, "kept")).containsExactly("3 1 TREE");
    }

    @Test
    void anchorsReachBackToAWriteThatCannotHaveFailed() throws IOException {
        member.apply(put("purged", "1"), put("plain", "1"), delete("plain", ""));
        IntStream.range(0, 30).forEach(i -> member.save("shop" + i, "created"));
        IntStream.range(0, 30).forEach(i -> member.remove("shop" + i));
        heartbeats();
        SalvagedStore store = member.salvage(member.withoutHistory(), member.wal(1));
        assertThat(history(store, "shop0")).containsExactly("5 created WAL", "35 deleted WAL");
    }

    @Test
    void aKeyWithAnUnknownLeaseCanBeCreatedAgain() throws IOException {
        member.apply(grant(7), put("a", "leased", 7), put("plain", "1"));
        member.apply(when("a", 0, put("a", "exists")), revoke(7), when("a", 0, put("a", "again")));
        member.remove("a");
        heartbeats();
        SalvagedStore store = member.salvage(member.withoutHistory(), member.wal(2));
        assertThat(history(store, "a")).endsWith("5 again WAL", "6 deleted WAL");
    }

    @Test
    void withoutAnchorsAnAlreadyExistsLooksLikeACreation() throws IOException {
        member.save("a", "1");
        member.apply(when("a", 0, put("a", "exists")));
        member.remove("a");
        assertThat(history(member.salvage(null, member.wal(1)), "a"))
                .containsExactly("~ exists WAL UNDECIDED deleted?");
    }

    @Test
    void aWalAfterARestoreDoesNotBeginEmpty() throws IOException {
        Path folder =
                member.wal(wal -> {
                    wal.save(new HardState(1, 0, 1), List.of(entry(1, 1, grant(1))));
                    wal.saveSnapshot(new WalSnapshot(1, 1, ConfState.EMPTY));
                    wal.save(
                            new HardState(2, 0, 2),
                            List.of(entry(2, 2, when("a", 0, put("a", "1")))));
                });
        assertThat(history(member.salvage(null, folder), "a")).containsExactly("~ 1 WAL UNDECIDED");
    }

    @Test
    void aPutThatMayHaveLackedPermissionIsUncertain() throws IOException {
        member.apply(
                InternalRaftRequest.newBuilder()
                        .setAuthEnable(AuthEnableRequest.getDefaultInstance())
                        .build(),
                put("a", "1"));
        assertThat(history(member.salvage(null, member.wal(0)), "a"))
                .containsExactly("~ 1 WAL UNDECIDED");
    }

    @Test
    void theWalContinuesAnOlderCopyOfTheDatabase() throws IOException {
        member.apply(grant(7), put("a", "1", 7), put("b", "1"));
        byte[] copy = member.bytes();
        member.apply(revoke(7), when("b", 0, put("b", "exists")), when("b", 3, put("b", "2")));
        SalvagedStore store = member.salvage(copy, member.wal(3));
        assertThat(history(store, "a")).containsExactly("2 1 TREE", "4 deleted WAL");
        assertThat(history(store, "b")).containsExactly("3 1 TREE", "5 2 WAL");
        assertThat(history(member.salvage(copy, member.wal(4)), "a"))
                .containsExactly("2 1 TREE outdated? deleted?");
    }

    @Test
    void readingGoesOnAfterADamagedRecordAndAMissingSegment() throws IOException {
        member.save("a", "1");
        member.save("b", "damaged");
        IntStream.range(0, 30).forEach(i -> member.save("filler" + i, "x".repeat(1000)));
        heartbeats();
        member.save("c", "1");
        heartbeats();
        Path wal = member.wal(0);
        damage(wal, "damaged");
        Files.delete(WalSalvage.segments(Disk.real(), wal).get(2));
        SalvagedStore store = member.salvage(null, wal);
        assertThat(history(store, "a")).containsExactly("2 1 WAL outdated? deleted?");
        assertThat(history(store, "b")).isEmpty();
        assertThat(history(store, "c")).containsExactly("42 1 WAL");
        assertThat(store.report().unreadableWalBytes()).isBetween(1L, 100L);

        store =
                member.salvage(
                        List.of(
                                new SalvagedStore.Member(null, wal),
                                new SalvagedStore.Member(null, member.wal(1))));
        assertThat(history(store, "a")).containsExactly("2 1 WAL");
        assertThat(history(store, "b")).containsExactly("3 damaged WAL");
    }

    @Test
    void theWalOfAnotherClusterChangesNothing() throws IOException {
        member.apply(put("a", "1"), put("b", "1"));
        Path folder =
                member.wal(wal ->
                        wal.save(
                                new HardState(2, 0, 3),
                                List.of(
                                        entry(2, 1, put("x", "1")),
                                        entry(2, 2, put("y", "1")),
                                        entry(2, 3, delete("a", "")))));
        SalvagedStore store = member.salvage(member.bytes(), folder);
        assertThat(history(store, "a")).containsExactly("2 1 TREE");
        assertThat(store.get("x", 0)).isNull();
        assertThat(store.report().notes()).anyMatch(note -> note.contains("doesn't fit"));
    }
}
