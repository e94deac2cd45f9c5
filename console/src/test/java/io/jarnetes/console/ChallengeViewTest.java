package io.jarnetes.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.log.Log;
import io.jarnetes.base.probe.ChallengeProbe;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChallengeViewTest {

    private final AtomicInteger revealed = new AtomicInteger();
    private final AtomicInteger checks = new AtomicInteger();
    private final AtomicLong nanos = new AtomicLong();

    /** Its second check fails. */
    private final class FakeChallenge implements ChallengeProbe {
        @Override
        public Task task() {
            List<Words> hints =
                    Stream.of("one", "two")
                            .limit(revealed.get())
                            .map(text -> new Words(text, text))
                            .toList();
            return new Task(new Words("Title", "標題"), Words.NONE, hints, 2, "", "", "");
        }

        @Override
        public List<Goal> goals() {
            if (checks.incrementAndGet() == 2) {
                throw new IllegalStateException("a file is missing");
            }
            return List.of(new Goal(Words.NONE, false, new Words("why", "原因")));
        }

        @Override
        public void awaitRest() {}

        @Override
        public void revealHints(int count) {
            revealed.accumulateAndGet(count, Math::max);
        }
    }

    private Tab open() throws IOException {
        return new Tab(false, Log.none(), _ -> new ChallengeView(new FakeChallenge(), nanos::get));
    }

    @Test
    void goalsAreCheckedOnRequestAndOnceForAllTabsAndLanguages() throws IOException {
        try (Tab tab = open()) {
            assertThat(tab.get("challenge", "lang", "zh-TW").path("title").asString())
                    .isEqualTo("標題");
            assertThat(checks).hasValue(0);
            assertThat(tab.get("challenge/goals").findValuesAsString("reason"))
                    .containsExactly("why");
            assertThat(tab.get("challenge/goals", "lang", "zh-TW").findValuesAsString("reason"))
                    .containsExactly("原因");
            nanos.addAndGet(Duration.ofMinutes(1).toNanos());
            assertThat(tab.get("challenge/goals").at("/error/message").asString())
                    .isEqualTo("a file is missing");
            assertThat(tab.error("challenge/goals")).isEmpty();
        }
    }

    @Test
    void hintsAreRevealedOneByOne() throws IOException {
        try (Tab tab = open()) {
            assertThat(tab.post("challenge/hint")).isEqualTo(400);
            assertThat(tab.post("challenge/hint?number=2")).isEqualTo(400);
            assertThat(tab.post("challenge/hint?number=1")).isEqualTo(200);
            assertThat(tab.post("challenge/hint?number=1")).isEqualTo(200);
            assertThat(tab.get("challenge").path("hints").toString())
                    .contains("one")
                    .doesNotContain("two");
            assertThat(tab.post("challenge/hint?number=2")).isEqualTo(200);
            assertThat(tab.post("challenge/hint?number=3")).isEqualTo(400);
        }
    }
}
