package io.jarnetes.etcd.storage.mvcc.index;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.storage.mvcc.kv.KeyRange;
import io.jarnetes.etcd.storage.mvcc.kv.KeyValue;
import io.jarnetes.etcd.storage.mvcc.kv.Revision;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

class KeyIndexTest {
    private static byte[] key(Random random) {
        // Keys with common prefixes, zero bytes and high bytes, and keys that are prefixes of
        // others.
        StringBuilder text = new StringBuilder(random.nextBoolean() ? "/registry/pods/" : "/r");
        int length = random.nextInt(12);
        for (int i = 0; i < length; i++) {
            text.append("\0\u00ffab".charAt(random.nextInt(4)));
        }
        return text.toString().getBytes(ISO_8859_1);
    }

    @RepeatedTest(20)
    void keysAreSorted(RepetitionInfo repetition) {
        Random random = new Random(repetition.getCurrentRepetition());
        TreeSet<byte[]> keys = new TreeSet<>(Arrays::compareUnsigned);
        for (int i = 0; i < 3000; i++) {
            keys.add(key(random));
        }
        List<KeyHistory> histories = new ArrayList<>();
        keys.forEach(key -> histories.add(new KeyHistory(key, 0)));
        java.util.Collections.shuffle(histories, random);
        KeyHistory[] sorted = histories.toArray(new KeyHistory[0]);
        KeySort.sort(sorted);
        assertThat(Arrays.stream(sorted).map(KeyHistory::key).toList())
                .usingElementComparator(Arrays::compareUnsigned)
                .containsExactlyElementsOf(keys);
    }

    @RepeatedTest(10)
    void keysAreAddedAndRemoved(RepetitionInfo repetition) {
        Random random = new Random(repetition.getCurrentRepetition());
        KeyIndex index = new KeyIndex(random.nextLong());
        TreeSet<byte[]> alive = new TreeSet<>(Arrays::compareUnsigned);
        TreeSet<byte[]> known = new TreeSet<>(Arrays::compareUnsigned);
        for (int main = 2; main < 8000; main++) {
            byte[] key = key(random);
            if (alive.contains(key) && random.nextBoolean()) {
                index.tombstone(key, main, 0);
                alive.remove(key);
            } else {
                index.put(key, main, 0);
                alive.add(key);
                known.add(key);
            }
            if (main % 2000 == 1999) {
                for (byte[] each : known) {
                    index.compact(each, main - 10);
                }
            }
            if (main % 500 == 0) {
                check(index, alive, main, random);
            }
        }
    }

    private static void check(KeyIndex index, TreeSet<byte[]> alive, long main, Random random) {
        assertThat(index.alive()).isEqualTo(alive.size());
        KeyRange range = KeyRange.of(key(random), key(random));
        List<byte[]> found = new ArrayList<>();
        index.visit(
                range,
                main,
                (key, revision) -> {
                    found.add(key);
                    return true;
                });
        assertThat(found)
                .usingElementComparator(Arrays::compareUnsigned)
                .containsExactlyElementsOf(alive.stream().filter(range::contains).toList());
        assertThat(index.count(KeyRange.all(), main)).isEqualTo(alive.size());
        assertThat(index.count(range, main)).isEqualTo(found.size());
        for (long past = main - 10; past < main; past++) {
            List<byte[]> seen = new ArrayList<>();
            index.visit(KeyRange.all(), past, (key, _) -> seen.add(key));
            assertThat(index.count(KeyRange.all(), past)).isEqualTo(seen.size());
        }
    }

    @Test
    void compactedKeysLeaveTheHeap() {
        KeyIndex index = new KeyIndex(5);
        WeakReference<byte[]> second = new WeakReference<>(null);
        for (int i = 0; i < 5000; i++) {
            byte[] key = numbered(i);
            second = i == 1 ? new WeakReference<>(key) : second;
            index.put(key, 2, i);
        }
        for (int i = 0; i < 4999; i++) {
            index.tombstone(numbered(i), 3, i);
            index.compact(numbered(i), 4);
        }
        System.gc();
        assertThat(second.get()).isNull();
        assertThat(index.get(numbered(4999), 4)).isEqualTo(new Revision(2, 4999));
        assertThat(index.count(KeyRange.all(), 4)).isOne();
    }

    private static byte[] numbered(int number) {
        return ("k" + number).getBytes(ISO_8859_1);
    }

    @Test
    void restoredKeysAreFoundAloneAndInRanges() {
        KeyIndex index = new KeyIndex(5);
        Random random = new Random(3);
        TreeSet<byte[]> keys = new TreeSet<>(Arrays::compareUnsigned);
        for (int main = 2; main < 3000; main++) {
            byte[] key = key(random);
            keys.add(key);
            index.restore(new KeyValue(key, 2, main, 1, key, 0), new Revision(main, 0), false);
        }
        index.restored();
        check(index, keys, 3000, random);
        index.put(new byte[] {1}, 3001, 0);
        assertThat(index.count(KeyRange.all(), 3001)).isEqualTo(keys.size() + 1);
        assertThat(index.count(KeyRange.all(), 3000)).isEqualTo(keys.size());
    }
}
