package io.jarnetes.launcher.challenge.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.log.Log;
import io.jarnetes.base.probe.ChallengeProbe;
import io.jarnetes.console.Console;
import io.jarnetes.console.ConsoleConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ChallengeViewTest {

    private final AtomicInteger revealed = new AtomicInteger();
    private final AtomicInteger checks = new AtomicInteger();
    private final String token = Console.newToken();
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

    private Console open() throws IOException {
        ConsoleConfig config =
                new ConsoleConfig(
                        new InetSocketAddress("127.0.0.1", 0),
                        token,
                        false,
                        "jarnetes",
                        Log.none());
        ChallengeView view = new ChallengeView(new FakeChallenge(), nanos::get);
        return Console.start(config, () -> List.of(view));
    }

    private HttpResponse<String> send(Console console, String method, String target) {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(console.address()).resolve("/api/" + target))
                        .header("Authorization", "Bearer " + token)
                        .header("Content-Type", "application/json")
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .build();
        try (HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        }
    }

    private JsonNode get(Console console, String target) {
        return JsonMapper.shared().readTree(send(console, "GET", target).body());
    }

    private int post(Console console, String target) {
        return send(console, "POST", target).statusCode();
    }

    @Test
    void goalsAreCheckedOnRequestAndOnceForAllTabsAndLanguages() throws IOException {
        try (Console console = open()) {
            assertThat(get(console, "challenge?lang=zh-TW").path("title").asString())
                    .isEqualTo("標題");
            assertThat(checks).hasValue(0);
            assertThat(get(console, "challenge/goals").findValuesAsString("reason"))
                    .containsExactly("why");
            assertThat(get(console, "challenge/goals?lang=zh-TW").findValuesAsString("reason"))
                    .containsExactly("原因");
            nanos.addAndGet(Duration.ofMinutes(1).toNanos());
            assertThat(get(console, "challenge/goals").at("/error/message").asString())
                    .isEqualTo("a file is missing");
            assertThat(get(console, "challenge/goals").path("error")).isEmpty();
        }
    }

    @Test
    void hintsAreRevealedOneByOne() throws IOException {
        try (Console console = open()) {
            assertThat(post(console, "challenge/hint")).isEqualTo(400);
            assertThat(post(console, "challenge/hint?number=2")).isEqualTo(400);
            assertThat(post(console, "challenge/hint?number=1")).isEqualTo(200);
            assertThat(post(console, "challenge/hint?number=1")).isEqualTo(200);
            assertThat(get(console, "challenge").path("hints").toString())
                    .contains("one")
                    .doesNotContain("two");
            assertThat(post(console, "challenge/hint?number=2")).isEqualTo(200);
            assertThat(post(console, "challenge/hint?number=3")).isEqualTo(400);
        }
    }
}
