package io.jarnetes.etcd.server.api;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Calls of API version 2 for {@link ApiTranscript}. Times are left out. */
public final class V2Calls implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private final URI server;
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Map<String, CompletableFuture<HttpResponse<String>>> begun = new HashMap<>();

    public V2Calls(URI server) {
        this.server = server;
    }

    /**
     * @param method or {@code [USER:PASSWORD]}, with the method in the rest
     * @param rest the path and, after a space, a form or JSON
     */
    private HttpRequest request(String method, String rest) {
        if (method.startsWith("[")) {
            String user = method.substring(1, method.length() - 1);
            String[] words = rest.split(" ", 2);
            String basic =
                    Base64.getEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8));
            return HttpRequest.newBuilder(request(words[0], words[1]), (name, value) -> true)
                    .header("Authorization", "Basic " + basic)
                    .build();
        }
        String[] parts = rest.split(" ", 2);
        String body = parts.length > 1 ? parts[1] : "";
        String type =
                body.startsWith("{") ? "application/json" : "application/x-www-form-urlencoded";
        return HttpRequest.newBuilder(URI.create(server + parts[0]))
                .timeout(PATIENCE)
                .header("Content-Type", type)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
    }

    public List<String> call(String method, String rest) {
        return shown(client.sendAsync(request(method, rest), HttpResponse.BodyHandlers.ofString()));
    }

    void begin(String name, String path) {
        // The response's status arrives before the first event, so the watch exists when this
        // returns.
        CompletableFuture<Void> answered = new CompletableFuture<>();
        begun.put(
                name,
                client.sendAsync(
                        request("GET", path),
                        info -> {
                            answered.complete(null);
                            return HttpResponse.BodyHandlers.ofString().apply(info);
                        }));
        answered.orTimeout(PATIENCE.toSeconds(), java.util.concurrent.TimeUnit.SECONDS).join();
    }

    List<String> end(String name) {
        return shown(Objects.requireNonNull(begun.remove(name), name));
    }

    private static List<String> shown(CompletableFuture<HttpResponse<String>> asked) {
        HttpResponse<String> answer = asked.join();
        StringBuilder first = new StringBuilder(Integer.toString(answer.statusCode()));
        for (String name : List.of("Content-Type", "Allow", "X-Etcd-Index")) {
            answer.headers().firstValue(name).ifPresent(value -> first.append(", ").append(value));
        }
        List<String> lines = new ArrayList<>(List.of(first.toString()));
        answer.body()
                .lines()
                .map(line -> line.replaceAll("\"expiration\":\"[^\"]*\"", "\"expiration\":TIME"))
                // Upstream also counts its own internal reads.
                .map(line -> line.replaceAll("\"gets(Success|Fail)\":[0-9]+,", ""))
                .forEach(lines::add);
        return lines;
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
