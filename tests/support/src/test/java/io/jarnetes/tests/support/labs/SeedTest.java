package io.jarnetes.tests.support.labs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SeedTest {
    private static final Seed.Step ADD =
            new Seed.Step('$', "1", "etcdctl", List.of("Member <id> added to cluster <id>"), 0);

    /** etcdctl prints an ID that begins with a zero as 15 digits and a space. */
    @ParameterizedTest
    @ValueSource(strings = {"a08a162201827bf7", " 8a162201827bf7d", "   162201827bf7d"})
    void anIdMayBeginWithZeros(String id) {
        assertThat(ADD.fits("Member " + id + " added to cluster  c2386abf51187ea\n")).isTrue();
    }

    @Test
    void anInvalidIdDoesNotMatch() {
        assertThat(ADD.fits("Member etcd-4 added to cluster c2386abf51187ea0\n")).isFalse();
    }
}
