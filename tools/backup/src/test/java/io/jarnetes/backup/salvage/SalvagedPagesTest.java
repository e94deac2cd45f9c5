package io.jarnetes.backup.salvage;

import static io.jarnetes.backup.salvage.ExampleMember.find;
import static io.jarnetes.backup.salvage.ExampleMember.history;
import static io.jarnetes.backup.salvage.Requests.delete;
import static io.jarnetes.backup.salvage.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.backup.InspectException;
import io.jarnetes.backup.salvage.Provenance.Origin;
import io.jarnetes.etcd.access.reader.KeyChange;
import io.jarnetes.etcd.storage.backend.Bucket;
import io.jarnetes.etcd.storage.backend.Meta;
import io.jarnetes.etcd.storage.mvcc.kv.Revision;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SalvagedPagesTest {
    private static final int PAGE = 4096;

    @TempDir Path dir;
    private ExampleMember member;

    @BeforeEach
    void start() {
        member = new ExampleMember(dir, PAGE);
    }

    @AfterEach
    void stop() {
        member.close();
    }

    /** Writes key-N at each revision N from 2 to 99. */
    private static byte[] fill(ExampleMember target) throws IOException {
        IntStream.range(2, 100).forEach(i -> target.apply(put("key-" + i, "v " + "x".repeat(500))));
        return target.bytes();
    }

    private static List<String> keys(SalvagedStore store) {
        List<String> keys = new ArrayList<>();
        store.keys("", 0, pair -> keys.add(pair.key()));
        return keys;
    }

    private static void zeroPageOf(byte[] file, String text) {
        int start = find(file, text) / PAGE * PAGE;
        Arrays.fill(file, start, start + PAGE, (byte) 0);
    }

    private static ByteBuffer numbers(byte[] file) {
        return ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
    }

    @Test
    void aHealthyInlineBucketHasNoMarks() throws IOException {
        member.apply(
                Requests.grant(7),
                put("a", "1"),
                put("b", "2", 7),
                delete("a", ""),
                Requests.noSpace(true));
        SalvagedStore store = member.salvage(member.bytes(), null);
        assertThat(history(store, "a")).containsExactly("2 1 TREE", "4 deleted TREE");
        assertThat(keys(store)).containsExactly("b");
        assertThat(store.lease(7).granted()).isEqualTo(60);
        assertThat(store.alarms()).containsExactly("NOSPACE");
        assertThat(store.report().unreadablePages()).isZero();
        assertThat(store.report().notes()).isEmpty();
    }

    @Test
    void aLostLeafCastsDoubtOnlyOnOlderValues() throws IOException {
        byte[] file = fill(member);
        zeroPageOf(file, "key-50");
        SalvagedStore store = member.salvage(file, null);
        assertThat(history(store, "key-10")).containsExactly("10 v TREE outdated? deleted?");
        assertThat(history(store, "key-90")).containsExactly("90 v TREE");
        assertThat(store.report().unreadablePages()).isOne();
        assertThat(store.report().lostRevisions()).isPositive().isEqualTo(98L - keys(store).size());
    }

    @Test
    void aGapCountsOnceIfARestoreMayHaveSkippedIt() throws IOException {
        byte[] file = fill(member);
        zeroPageOf(file, "key-50");
        while (new String(file, StandardCharsets.ISO_8859_1).contains("consistent_index")) {
            zeroPageOf(file, "consistent_index");
        }
        assertThat(member.salvage(file, null).report().lostRevisions()).isOne();
    }

    @Test
    void theWalOrAnotherMemberFillsALostLeaf() throws IOException {
        byte[] file = fill(member);
        SalvagedStore.Member healthy = new SalvagedStore.Member(member.file(file), null);
        zeroPageOf(file, "key-50");
        SalvagedStore store = member.salvage(file, member.wal(20));
        assertThat(history(store, "key-10")).containsExactly("10 v TREE");
        assertThat(history(store, "key-50")).containsExactly("50 v WAL");
        store = member.salvage(List.of(new SalvagedStore.Member(member.file(file), null), healthy));
        assertThat(history(store, "key-10")).containsExactly("10 v TREE");
        assertThat(keys(store)).hasSize(98);
    }

    @Test
    void thePageSizeIsFoundWithoutMetaPages() throws IOException {
        for (int size : new int[] {PAGE, 4 * PAGE}) {
            try (ExampleMember other =
                    new ExampleMember(Files.createDirectory(dir.resolve("of" + size)), size)) {
                byte[] file = fill(other);
                Arrays.fill(file, 0, 2 * size, (byte) 0);
                SalvagedStore store = other.salvage(file, null);
                assertThat(keys(store)).hasSize(98);
                assertThat(store.report().unreadablePages()).isEqualTo(2);
            }
        }
    }

    @Test
    void aBranchThatPointsToItselfLosesNoValue() throws IOException {
        byte[] file = fill(member);
        for (int at = 0; at < file.length; at += PAGE) {
            if (numbers(file).getShort(at + 8) == 1) {
                numbers(file).putLong(at + 24, at / PAGE).putInt(at + 12, -1);
            }
        }
        SalvagedStore store = member.salvage(file, null);
        assertThat(keys(store)).hasSize(98);
        assertThat(history(store, "key-2").getFirst()).startsWith("2 v UNREACHABLE_PAGE");
    }

    @Test
    void aFileIsReadUpToWhereItWasCut() throws IOException {
        byte[] file = fill(member);
        SalvagedStore store = member.salvage(Arrays.copyOf(file, find(file, "key-50") + 99), null);
        assertThat(keys(store)).contains("key-49").doesNotContain("key-50");
        assertThat(store.report().notes()).anyMatch(note -> note.contains("cut short"));
    }

    @Test
    void aValueWithAZeroedOverflowPageIsUncertain() throws IOException {
        member.apply(
                put("big", "v " + "x".repeat(9000) + "middle" + "x".repeat(9000)),
                put("next", "1"));
        byte[] file = member.bytes();
        zeroPageOf(file, "middle");
        SalvagedStore store = member.salvage(file, null);
        assertThat(history(store, "big")).containsExactly("2 v TREE DAMAGED");
        assertThat(history(store, "next")).containsExactly("3 1 TREE");
        member.save("big", "newer");
        assertThat(history(member.salvage(file, member.wal(0)), "big"))
                .containsExactly("2 v WAL", "4 newer WAL");
    }

    @Test
    void garbageInAnOverflowPageIsToldFromBinaryData() throws IOException {
        member.apply(put("big", "v " + "x".repeat(9000) + "middle" + "x".repeat(20_000)));
        for (int offset : new int[] {0, 300}) {
            for (int pages : new int[] {1, 3}) {
                byte[] file = member.bytes();
                byte[] noise = new byte[pages * PAGE];
                new SplittableRandom(1).nextBytes(noise);
                numbers(file).put(find(file, "middle") / PAGE * PAGE + offset, noise);
                assertThat(history(member.salvage(file, null), "big"))
                        .containsExactly(offset == 0 ? "2 v TREE DAMAGED" : "2 v TREE");
            }
        }
    }

    @Test
    void aChangedByteThatTheWalCorrectsIsReported() throws IOException {
        byte[] file = fill(member);
        file[find(file, "key-50") + 100] = 'y';
        SalvagedStore store = member.salvage(file, member.wal(0));
        assertThat(history(store, "key-50")).containsExactly("50 v WAL");
        assertThat(store.report().notes())
                .singleElement()
                .asString()
                .contains("differs from the WAL in 1 of");
    }

    @Test
    void aCompactedValueIsOnlyHistoryAndIsLostWithItsOverflow() throws IOException {
        member.apply(
                put("small", "1"),
                put("big", "v " + "x".repeat(20_000) + "middle" + "x".repeat(9000)));
        byte[] old = member.bytes();
        member.apply(delete("a", "z"), put("z", "1"));
        byte[] file = withFreeLeaf(member.withoutHistory(), old, "small");
        SalvagedStore store = member.salvage(file, null);
        assertThat(keys(store)).containsExactly("z");
        assertThat(history(store, "big"))
                .containsExactly("3 v FREE_PAGE outdated?", "~ deleted INFERRED");
        assertThat(store.get("big", 4)).isNotNull();

        int reused = find(file, "middle") / PAGE;
        numbers(file).putLong(reused * PAGE, reused).putLong(reused * PAGE + 8, 2);
        store = member.salvage(file, null);
        assertThat(history(store, "big")).isEmpty();
        assertThat(history(store, "small")).contains("2 1 FREE_PAGE outdated?");
    }

    /** Appends the leaf of another file that has this text in its first page. */
    private static byte[] withFreeLeaf(byte[] file, byte[] other, String text) {
        int from = find(other, text) / PAGE * PAGE;
        int size = (numbers(other).getInt(from + 12) + 1) * PAGE;
        byte[] longer = Arrays.copyOf(file, file.length + size);
        numbers(longer)
                .put(file.length, other, from, size)
                .putLong(file.length, file.length / PAGE);
        return longer;
    }

    @Test
    void aDatabaseInsideAValueIsOnlyAValue() throws IOException {
        try (ExampleMember inner =
                new ExampleMember(Files.createDirectory(dir.resolve("in")), PAGE)) {
            byte[] pages = fill(inner);
            member.apply(put("backup", "x".repeat(pages.length + 9 * PAGE)));
            byte[] file = member.bytes();
            int from = (find(file, "backup") / PAGE + 1) * PAGE;
            System.arraycopy(pages, from, file, from, pages.length - from);
            assertThat(member.salvage(file, null).report().values())
                    .isEqualTo(Map.of(Origin.TREE, 1L));
        }
    }

    @Test
    void pagesOfAnotherHistoryNeverShowAsLive() throws IOException {
        try (ExampleMember other =
                new ExampleMember(Files.createDirectory(dir.resolve("o")), PAGE)) {
            byte[] later = fill(other);
            member.apply(put("a", "1"));
            SalvagedStore store =
                    member.salvage(withFreeLeaf(member.bytes(), later, "key-50"), null);
            assertThat(keys(store)).containsExactly("a");
            assertThat(history(store, "key-50"))
                    .containsExactly("50 v UNREACHABLE_PAGE OTHER_HISTORY");

            byte[] bumped = Revision.encode(1_000_000_000);
            member.backend.put(Bucket.KEY, bumped, new byte[0]);
            member.backend.put(Bucket.META, Meta.key(Meta.SCHEDULED_COMPACT_REV), bumped);
            store = member.salvage(withFreeLeaf(member.bytes(), later, "key-50"), null);
            assertThat(history(store, "key-50")).containsExactly("50 v FREE_PAGE OTHER_HISTORY");
            List<KeyChange> changes = new ArrayList<>();
            store.replay(0, 1_000_000_000, changes::add);
            assertThat(changes).hasSize(1);
            assertThat(store.report().lostRevisions()).isZero();
        }
    }

    @Test
    void anOverwrittenCompactRevisionIsDamage() throws IOException {
        member.apply(put("a", "1"), put("a", "2"));
        byte[] file = member.withoutHistory();
        file[find(file, Meta.SCHEDULED_COMPACT_REV)] = 0;
        assertThat(member.salvage(file, null).report().unreadablePages()).isOne();
    }

    @Test
    void aFileWithoutPagesIsRefused() {
        for (int size : new int[] {0, 7, 3 * PAGE}) {
            assertThatThrownBy(() -> member.salvage(new byte[size], dir.resolve("missing")))
                    .isInstanceOf(InspectException.class)
                    .hasMessageStartingWith("nothing can be salvaged");
        }
    }
}
