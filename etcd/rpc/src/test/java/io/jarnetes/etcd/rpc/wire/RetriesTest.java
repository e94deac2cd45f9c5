package io.jarnetes.etcd.rpc.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.proto.ErrorTexts;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RetriesTest {
    @Test
    void aWriteThatAMemberMayHaveAppliedIsNeverRepeated() {
        assertThat(Code.values()).noneMatch(code -> Retries.mayRepeat(code, "EOF", false, 3));
        assertThat(Stream.of(Code.values()).filter(code -> Retries.mayRepeat(code, null, true, 3)))
                .containsExactly(Code.UNAVAILABLE);
    }

    @Test
    void whatALearnerRefusesGoesToAnotherMemberIfThereIsOne() {
        Code code = Code.FAILED_PRECONDITION;
        assertThat(Retries.mayRepeat(code, ErrorTexts.LEARNER, false, 2)).isTrue();
        assertThat(Retries.mayRepeat(code, ErrorTexts.LEARNER, false, 1)).isFalse();
        assertThat(Retries.mayReopen(code, ErrorTexts.LEARNER, 2)).isTrue();
        assertThat(Retries.mayReopen(code, ErrorTexts.LEARNER, 1)).isFalse();
    }

    @Test
    void pausesGrowToALimit() {
        assertThat(IntStream.of(0, 1, 4, 5, 64).mapToLong(Retries::pauseMillis))
                .containsExactly(20L, 40L, 320L, 500L, 500L);
    }
}
