package io.jarnetes.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LoadTest {

    @Test
    void aNewLoadCountsBeforeTheAverageShowsIt() {
        assertThat(Load.runnable("0.50 0.40 0.30 61/400 7720\n")).isEqualTo(61);
        assertThat(Load.runnable("12.50 0.40 0.30 1/400 7720\n")).isEqualTo(12.5);
    }
}
