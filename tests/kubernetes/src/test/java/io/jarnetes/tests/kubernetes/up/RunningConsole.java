package io.jarnetes.tests.kubernetes.up;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Invocation;
import io.jarnetes.launcher.cli.ConsoleCommand;
import io.jarnetes.tests.support.Eventually;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code jarnetes console} in this process, and a client of the address that it prints. */
final class RunningConsole implements AutoCloseable {
    final URI address;
    private final String token;
    private final CompletableFuture<Void> stop = new CompletableFuture<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    RunningConsole(String... flags) throws Exception {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        Invocation invocation =
                new Invocation(
                        List.of(flags),
                        Map.of(),
                        new PrintStream(printed, true, UTF_8),
                        System.err,
                        stop);
        FutureTask<Integer> running = new FutureTask<>(() -> new ConsoleCommand().run(invocation));
        Thread.ofPlatform().start(running);
        Eventually.until(
                "the address", () -> running.isDone() || printed.toString(UTF_8).contains("\n"));
        if (running.isDone()) {
            throw new AssertionError("the console ended with status " + running.get());
        }
        address = URI.create(printed.toString(UTF_8).replaceAll("(?s).*(http://\\S+).*", "$1"));
        String[] hint = printed.toString(UTF_8).strip().split(" TOKEN in ", 2);
        token =
                hint.length == 1
                        ? address.getQuery().replace("token=", "")
                        : Files.readString(Path.of(hint[1])).strip();
    }

    /** Repeats a request until its answer contains a text. */
    JsonNode await(String target, String text) {
        List<String> answers = new ArrayList<>(List.of(""));
        HttpRequest request =
                HttpRequest.newBuilder(address.resolve("/api/" + target))
                        .header("Authorization", "Bearer " + token)
                        .build();
        Eventually.until(
                target,
                () -> {
                    answers.set(0, http.send(request, HttpResponse.BodyHandlers.ofString()).body());
                    assertThat(answers.getFirst()).contains(text);
                    return true;
                });
        return JsonMapper.shared().readTree(answers.getFirst());
    }

    /** The command at the bottom of the view that has this address. */
    String command(String view) {
        return await("registry/command?" + view, "jarnetes").required("command").asString();
    }

    @Override
    public void close() {
        http.shutdownNow();
        stop.complete(null);
    }
}
