package io.jarnetes.backup.salvage;

import static io.jarnetes.backup.salvage.ExampleMember.entry;
import static io.jarnetes.backup.salvage.ExampleMember.find;
import static io.jarnetes.backup.salvage.ExampleMember.history;
import static io.jarnetes.backup.salvage.Requests.delete;
import static io.jarnetes.backup.salvage.Requests.grant;
import static io.jarnetes.backup.salvage.Requests.noSpace;
import static io.jarnetes.backup.salvage.Requests.put;
import static io.jarnetes.backup.salvage.Requests.revoke;
import static io.jarnetes.backup.salvage.Requests.touch;
import static io.jarnetes.backup.salvage.Requests.when;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.proto.etcdserverpb.AuthEnableRequest;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.HardState;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.wal.WalSalvage;
import io.jarnetes.etcd.storage.wal.WalSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SalvagedWalTest {
    private static final String API = "/kubernetes.io/";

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

    /** Creates an object, and updates it seven times. */
    private void heartbeats() {
        long uid = member.store.revision();
        IntStream.range(0, 8).forEach(i -> member.save(API + uid, Requests.object(uid) + i));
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

    /**
     * The key {@code a} was deleted by mistake. The database is compacted and defragmented: it has
     * only {@code b=won} at revision 4, and the tombstone of {@code a} at 5. The WAL's first entry
     * is purged. The WAL has no revisions, so salvage has to work out the last column.
     *
     * <pre>
     * entry       request                                 revision afterwards
     * 1 (purged)  put b=old                               2
     * 2           put a=lost                              3
     * 3           if b's mod revision is 2, put b=won     4
     * 4           if b's mod revision is 2, put b=late    4
     * 5           delete a                                5
     * </pre>
     *
     * <ol>
     *   <li>{@link DatabaseScan} makes rows for {@code b=won} and the tombstone. {@link ClusterLog}
     *       makes a gap and four more steps.
     *   <li>The WAL alone can't decide entries 3 and 4, because the state after the gap is unknown.
     *   <li>The page with {@code won} anchors entry 3 at revision 4, so entry 4's guard failed. A
     *       write adds 1 to the revision, so entry 2 wrote at 3, and entry 5 at 5.
     *   <li>{@link Placement} gives the rows these revisions, and {@link Reconciler} merges the two
     *       copies of {@code won}, and those of the deletion.
     * </ol>
     *
     * <p>So {@code a=lost} is recovered as certain, and {@code late} never appears. Without the
     * database, both {@code won} and {@code late} are uncertain, and their revisions are estimates.
     */
    @Test
    void aWorkedExample() throws IOException {
        member.apply(put("b", "old"), put("a", "lost"));
        member.apply(when("b", 2, put("b", "won")), when("b", 2, put("b", "late")));
        member.apply(delete("a", ""));
        SalvagedStore store = member.salvage(member.withoutHistory(), member.wal(1));
        assertThat(history(store, "a")).containsExactly("3 lost WAL", "5 deleted TREE");
        assertThat(history(store, "b")).containsExactly("4 won TREE");
        assertThat(history(member.salvage(null, member.wal(1)), "b"))
                .containsExactly("~ won WAL UNDECIDED outdated?", "~ late WAL UNDECIDED");
    }

    @Test
    void aPurgedWalIsDecidedByItsAnchors() throws IOException {
        member.save(API + "old", "1");
        member.save(API + "kept", "1");
        heartbeats();
        member.apply(when(API + "kept", 0, put(API + "kept", "exists")));
        heartbeats();
        member.save(API + "shop", "created");
        member.save(API + "shop", "updated");
        member.apply(when(API + "shop", 20, put(API + "shop", "conflict")));
        member.save(API + "old", "2");
        member.apply(when(API + "old", 2, put(API + "old", "conflict")));
        member.remove(API + "shop");
        member.remove(API + "old");
        heartbeats();
        SalvagedStore both = member.salvage(member.withoutHistory(), member.wal(5));
        for (SalvagedStore store : List.of(both, member.salvage(null, member.wal(5)))) {
            assertThat(history(store, API + "shop"))
                    .containsExactly("20 created WAL", "21 updated WAL", "23 deleted WAL");
            assertThat(history(store, API + "old")).containsExactly("22 2 WAL", "24 deleted WAL");
            assertThat(String.join(" ", store.report().notes()))
                    .contains("The WAL begins at revision 7 or later", "how an API server writes");
        }
        assertThat(history(both, API + "kept")).containsExactly("3 1 TREE");
    }

    @Test
    void anchorsReachBackToAWriteThatCannotHaveFailed() throws IOException {
        member.apply(put("purged", "1"), put("plain", "1"), delete("plain", ""));
        IntStream.range(0, 30).forEach(i -> member.save(API + "shop" + i, "created"));
        IntStream.range(0, 30).forEach(i -> member.remove(API + "shop" + i));
        heartbeats();
        SalvagedStore store = member.salvage(member.withoutHistory(), member.wal(1));
        assertThat(history(store, API + "shop0"))
                .containsExactly("5 created WAL", "35 deleted WAL");
    }

    @Test
    void aKeyWithAnUnknownLeaseCanBeCreatedAgain() throws IOException {
        member.apply(grant(7), put(API + "a", "leased", 7), put("plain", "1"));
        member.apply(
                when(API + "a", 0, put(API + "a", "exists")),
                revoke(7),
                when(API + "a", 0, put(API + "a", "again")));
        member.remove(API + "a");
        heartbeats();
        SalvagedStore store = member.salvage(member.withoutHistory(), member.wal(2));
        assertThat(history(store, API + "a")).endsWith("5 again WAL", "6 deleted WAL");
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
    void aCreationIsCertainIfItsUidAppearsAgain() throws IOException {
        IntFunction<String> json =
                uid -> "{ \"uid\":1,\"metadata\":{\"uid\":\"%036d\"}}".formatted(uid);
        member.save("/registry/old", json.apply(1));
        member.apply(when("/registry/old", 0, put("/registry/old", json.apply(2))));
        member.save("/registry/old", json.apply(1));
        member.save("/registry/new", json.apply(3));
        member.save("/registry/new", json.apply(3));
        List.of("{ }", "{ broken", "k8s\0\n\177")
                .forEach(value -> member.save("/registry/new", value));
        SalvagedStore store = member.salvage(null, member.wal(1));
        assertThat(history(store, "/registry/old"))
                .hasSize(2)
                .allMatch(line -> line.contains("UNDECIDED"));
        assertThat(history(store, "/registry/new")).startsWith("4 { WAL", "5 { WAL");
    }

    @Test
    void aDatabaseWithKeysFromBeforeAWholeWalIsReported() throws IOException {
        member.apply(put("a", "1"));
        Path folder =
                member.wal(wal -> wal.save(new HardState(2, 0, 1), List.of(entry(2, 1, grant(1)))));
        assertThat(member.salvage(member.bytes(), folder).report().notes())
                .anyMatch(note -> note.contains("doesn't fit"));
    }

    @Test
    void manyStaleRequestsProveNothing() throws IOException {
        String key = "/registry/a";
        IntStream.range(0, 10).forEach(i -> member.save(key, "stored" + i));
        IntStream.range(2, 10).forEach(i -> member.apply(when(key, i, put(key, "stale" + i))));
        assertThat(history(member.salvage(null, member.wal(10)), key))
                .hasSize(8)
                .allMatch(line -> line.contains("UNDECIDED"));
    }

    @Test
    void theGuardsOfOtherClientsProveNothing() throws IOException {
        member.save("a", "1");
        heartbeats();
        member.apply(when("a", 0, put("a", "exists")), when("a", 11, delete("a", "")));
        assertThat(history(member.salvage(null, member.wal(1)), "a"))
                .containsExactly("~ exists WAL UNDECIDED deleted?");
    }

    @Test
    void aDeletionKeepsTheNameOfALostValue() throws IOException {
        member.save("a", "purged");
        member.remove("a");
        member.apply(when("b", 0, put("b", "1")));
        for (SalvagedStore store :
                List.of(
                        member.salvage(member.withoutHistory(), member.wal(1)),
                        member.salvage(null, member.wal(1)))) {
            assertThat(history(store, "a")).containsExactly("~ deleted INFERRED UNDECIDED");
        }
    }

    @Test
    void undecidedRangeDeletesAreFollowedOnlyUpToALimit() throws IOException {
        List<Entry> entries =
                IntStream.rangeClosed(1, 1000)
                        .mapToObj(i ->
                                entry(
                                        2,
                                        i,
                                        i <= 500
                                                ? put("k" + i, "1")
                                                : delete(i < 1000 ? "k2" : "k1", "l")))
                        .toList();
        SalvagedStore store =
                member.salvage(
                        null, member.wal(wal -> wal.save(new HardState(2, 0, 500), entries)));
        assertThat(store.report().notes()).anyMatch(note -> note.contains("too many"));
        assertThat(history(store, "k1")).containsExactly("2 1 WAL deleted?");
    }

    @Test
    void aMemberWithAnotherHistoryIsLeftOut() throws IOException {
        member.apply(put("a", "1"), put("a", "2"), put("a", "3"));
        List<Entry> longer =
                IntStream.rangeClosed(1, 4).mapToObj(i -> entry(2, i, put("x", "1"))).toList();
        Path forked = member.wal(wal -> wal.save(new HardState(2, 0, 4), longer));
        Path foreign =
                member.walOfCluster(
                        2, wal -> wal.save(new HardState(2, 0, 4), longer.subList(3, 4)));
        Path restored =
                member.wal(wal -> {
                    wal.save(new HardState(1, 0, 1), List.of(entry(1, 1, put("x", "1"))));
                    wal.saveSnapshot(new WalSnapshot(1, 1, ConfState.EMPTY));
                });
        for (Path odd : List.of(forked, foreign, restored)) {
            SalvagedStore store =
                    member.salvage(
                            Stream.of(odd, member.wal(1), member.wal(2))
                                    .map(wal -> new SalvagedStore.Member(null, wal))
                                    .toList());
            assertThat(history(store, "x")).isEmpty();
            assertThat(history(store, "a")).hasSize(2);
            assertThat(store.report().notes())
                    .anyMatch(note -> note.contains(odd + " was left out"));
        }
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
        member.save(API + "c", "1");
        heartbeats();
        Path wal = member.wal(0);
        damage(wal, "damaged");
        Files.delete(WalSalvage.segments(Disk.real(), wal).get(2));
        SalvagedStore store = member.salvage(null, wal);
        assertThat(history(store, "a")).containsExactly("2 1 WAL outdated? deleted?");
        assertThat(history(store, "b")).isEmpty();
        assertThat(history(store, API + "c")).containsExactly("42 1 WAL");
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
        assertThat(store.report().notes())
                .anyMatch(note -> note.contains("doesn't fit"))
                .anyMatch(note -> note.endsWith("another history of the cluster\": 2."));
    }
}
