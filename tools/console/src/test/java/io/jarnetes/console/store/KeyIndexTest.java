package io.jarnetes.console.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.etcd.access.reader.Pair;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class KeyIndexTest {
    private static final class Taken implements KeyTaker {
        final List<Pair> pairs = new ArrayList<>();
        final List<String> offers = new ArrayList<>();

        @Override
        public void add(Pair pair) {
            pairs.add(pair);
        }

        @Override
        public boolean addAll(String start, int keys, long revision) {
            offers.add(start + " " + keys + " " + revision);
            return false;
        }
    }

    private static Taken read(List<KeyBlock> blocks, String prefix, long at) {
        Taken taken = new Taken();
        blocks.forEach(block -> block.passOn(prefix, at, taken));
        return taken;
    }

    @Test
    void itAgreesWithASortedMapWhileItGrowsAndShrinks() {
        Random random = new Random(1);
        KeyIndex index = new KeyIndex(32 << 10);
        Map<String, Pair> model = new TreeMap<>();
        for (int revision = 1; revision < 12_000; revision++) {
            String key =
                    Integer.toString(random.nextInt(400), 3).replace('2', 'ÿ').replace('0', '\0');
            boolean deletes = revision / 3000 % 2 == 1 || random.nextInt(4) == 0;
            Pair pair =
                    new Pair(
                            key,
                            null,
                            revision / 2,
                            revision,
                            deletes ? 0 : 300,
                            random.nextLong());
            index.apply(pair);
            model.compute(key, (_, _) -> deletes ? null : pair);
            if (revision % 20 == 0) {
                String prefix = key.substring(0, random.nextInt(key.length() + 1));
                long at = revision - random.nextInt(20);
                assertThat(index.size()).isEqualTo(model.size());
                assertThat(read(index.below(prefix), prefix, at).pairs)
                        .isEqualTo(
                                model.values().stream()
                                        .filter(each ->
                                                each.key().startsWith(prefix)
                                                        && each.revision() <= at)
                                        .toList());
            }
        }
    }

    @Test
    void aBlockIsOfferedOnlyIfAllItsKeysAreWanted() {
        List<KeyBlock> block =
                List.of(
                        new KeyBlock(
                                List.of(
                                        new Pair("/a/x", null, 2, 7, 2, 0),
                                        new Pair("/a/y", null, 3, 3, 1, 0))));
        assertThat(read(block, "/", 7).offers).containsExactly("/a/ 2 7");
        assertThat(read(block, "/", 6).offers).isEmpty();
        assertThat(read(block, "/a/x", 7).offers).isEmpty();
    }

    @Test
    void anEventTakesUnderFiftyBytesAndTheLimitHolds() {
        KeyIndex index = new KeyIndex(50 * 2000);
        assertThatThrownBy(
                        () -> {
                            for (long i = 0; i < 5000; i++) {
                                String key =
                                        "/registry/events/team-1/app-1-5d4f8c7b9d-%05d.18a3%012x"
                                                .formatted(i / 4, i * 987_654_321);
                                index.apply(
                                        new Pair(
                                                key,
                                                null,
                                                1_000_000 + i,
                                                1_000_000 + i,
                                                1,
                                                Long.MAX_VALUE));
                            }
                        })
                .hasMessageContaining("raise -Xmx");
        assertThat(index.size()).isGreaterThan(2000);
    }
}
