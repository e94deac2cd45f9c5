package io.jarnetes.challenges.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.log.Log;
import io.jarnetes.challenges.Attempt;
import io.jarnetes.challenges.Challenge;
import io.jarnetes.challenges.Example;
import io.jarnetes.challenges.files.ChallengeFiles;
import io.jarnetes.challenges.format.Text;
import io.jarnetes.challenges.goals.Outcome;
import io.jarnetes.console.Console;
import io.jarnetes.console.ConsoleConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ChallengeViewTest {

    @TempDir Path dir;
    private final AtomicInteger checks = new AtomicInteger();
    private final String token = Console.newToken();
    private final AtomicLong nanos = new AtomicLong();

    private volatile boolean met;

    /** The second check fails. */
    private List<Outcome> check() {
        if (checks.incrementAndGet() == 2) {
            throw new IllegalStateException("a file is missing");
        }
        return List.of(new Outcome(new Text("", ""), met, new Text("why", "原因")));
    }

    private Console open() throws IOException {
        ConsoleConfig config =
                new ConsoleConfig(
                        new InetSocketAddress("127.0.0.1", 0),
                        token,
                        false,
                        "jarnetes",
                        Log.none());
        Challenge challenge = Challenge.read(Example.folder("shop", new Example().files()));
        Attempt.begin(dir, challenge.summary(), "");
        Files.write(ChallengeFiles.definition(dir), challenge.folder().zip());
        ChallengeView view =
                new ChallengeView(
                        challenge, Attempt.current(dir).orElseThrow(), this::check, nanos::get);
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
                    .isEqualTo("商店");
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
    void theSolutionAndTheNextChallengeComeOnlyWhileAllGoalsAreMet() throws IOException {
        checks.set(2);
        try (Console console = open()) {
            Attempt.current(dir).orElseThrow().recordSolved();
            assertThat(get(console, "challenge/goals").propertyNames()).containsOnly("goals");
            met = true;
            nanos.addAndGet(Duration.ofMinutes(1).toNanos());
            JsonNode solved = get(console, "challenge/goals");
            assertThat(solved.path("explanation")).isNotEmpty();
            assertThat(solved.path("next").asString())
                    .isEqualTo("jarnetes challenge stop\njarnetes challenge start first-day");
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
                    .contains("Look.")
                    .doesNotContain("Read.");
            assertThat(post(console, "challenge/hint?number=2")).isEqualTo(200);
            assertThat(post(console, "challenge/hint?number=3")).isEqualTo(200);
            assertThat(post(console, "challenge/hint?number=4")).isEqualTo(400);
        }
    }
}
