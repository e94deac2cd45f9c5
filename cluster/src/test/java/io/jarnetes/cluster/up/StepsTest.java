package io.jarnetes.cluster.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StepsTest {

    private final List<String> done = new ArrayList<>();

    private Runnable note(String what) {
        return () -> {
            done.add(what);
            if (what.endsWith("!")) {
                throw new IllegalStateException(what);
            }
        };
    }

    @Test
    void thoseThatHaveBegunStopInReverseWhateverFails() {
        Steps steps = new Steps();
        assertThatThrownBy(() ->
                        steps.start(
                                new Steps.Step(note("+a"), note("-a")),
                                new Steps.Step(note("+b!"), note("-b!")),
                                new Steps.Step(note("+c"), note("-c"))))
                .hasMessage("+b!");
        assertThatThrownBy(steps::stop).hasMessage("-b!");
        steps.stop();
        assertThat(done).containsExactly("+a", "+b!", "-b!", "-a");
    }
}
