package io.jarnetes.tests.kubernetes.comparison;

import io.jarnetes.tests.support.Sample;
import java.util.List;
import java.util.stream.LongStream;

/** The seeds of a generator's rounds. A round must not depend on the rounds before it. */
final class Seeds {

    private Seeds() {}

    /**
     * The numbers from 1 to {@code quick}, or to {@code all} with {@code -Dsample=all}. {@code
     * -Dseed=N} runs only that round, and {@code -Drounds=N} that many, from the seed on.
     */
    static List<Long> of(String generator, int quick, int all) {
        Long only = Long.getLong("seed");
        long first = only == null ? 1 : only;
        int usual = only == null ? Sample.rounds(generator, quick, all) : 1;
        return LongStream.range(first, first + Integer.getInteger("rounds", usual))
                .boxed()
                .toList();
    }
}
