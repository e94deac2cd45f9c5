package io.jarnetes.benchmarks.measure;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapHistogramTest {

    private static HeapHistogram heap(int arrays, int pods) {
        return HeapHistogram.parse(
                """
                77:
                 num     #instances         #bytes  class name (module)
                -------------------------------------------------------
                   1:         %d        1048576  [B (java.base@25)
                   2:         %d         524288  example.Pod
                Total         1        1572864
                """
                        .formatted(arrays, pods));
    }

    @Test
    void sumsTheBytesAndNamesTheClassesThatGrow() {
        assertThat(heap(1, 1).mib()).isEqualTo(1.5);
        assertThat(heap(20, 50).gainsSince(heap(10, 10), 10))
                .containsExactly("+40 example.Pod", "+10 [B");
        assertThat(heap(5, 19).gainsSince(heap(10, 10), 10)).isEmpty();
    }
}
