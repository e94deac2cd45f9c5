package io.jarnetes.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TimedCacheTest {

    private final AtomicLong now = new AtomicLong();
    private final TimedCache<String, Integer> cache =
            new TimedCache<>(nanos -> Duration.ofNanos(nanos), now::get);

    private int get(int loaded) throws IOException {
        return cache.get("key", IOException.class, () -> loaded);
    }

    @Test
    void eachValueHasItsOwnLifetime() throws IOException {
        assertThat(get(0)).isZero();
        assertThat(get(10)).isEqualTo(10);
        now.set(9);
        assertThat(get(20)).isEqualTo(10);
        now.set(10);
        assertThat(get(20)).isEqualTo(20);
    }

    @Test
    void aFailureIsThrownUnchangedAndIsNotKept() throws IOException {
        for (Exception failure : new Exception[] {new IOException(), new IllegalStateException()}) {
            assertThatThrownBy(() ->
                            cache.get(
                                    "key",
                                    Exception.class,
                                    () -> {
                                        throw failure;
                                    }))
                    .isSameAs(failure);
        }
        assertThat(get(10)).isEqualTo(10);
    }
}
