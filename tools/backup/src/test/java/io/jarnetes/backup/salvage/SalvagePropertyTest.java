package io.jarnetes.backup.salvage;

import io.jarnetes.tests.support.Seeds;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Salvage keeps its {@link SalvagePromises} on our own files.
 *
 * <p>It writes a known history, with failed transactions and uncommitted WAL entries, and salvages
 * copies with different damage. What is certain must have been stored, what is on an intact page
 * must be found, and an outdated value must be marked.
 */
@Tag("slow")
class SalvagePropertyTest {
    @TestFactory
    Stream<DynamicTest> whatIsCertainWasStoredAndWhatIsIntactIsFound(@TempDir Path dir) {
        // The two fixed seeds have a repeated request and a deletion with a wrong estimate.
        return LongStream.concat(Seeds.range(3, 300), LongStream.of(692, 812))
                .distinct()
                .mapToObj(seed ->
                        DynamicTest.dynamicTest(
                                "seed " + seed,
                                () -> {
                                    RandomGenerator random = new SplittableRandom(seed);
                                    Path member = dir.resolve("member-" + seed);
                                    KnownHistory history =
                                            CrashedMember.write(
                                                    member, random.nextInt(20, 250), random);
                                    new SalvagePromises(
                                                    history, member, /* checksEstimates= */ true)
                                            .check(random);
                                }));
    }
}
