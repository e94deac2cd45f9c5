package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.measure.Processes;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Makes the requests of a browser to the console of {@code up}. */
record ConsoleVisit(LargeLoad load) {
    private static final Duration ANSWER_LIMIT = Duration.ofMinutes(2);
    private static final long RETRY_MILLIS = 500;

    void measure(LargeFigures figures) throws InterruptedException {
        figures.time(
                "console.open",
                () -> {
                    int pods = get("registry/tree?prefix=/registry/pods/").path("count").asInt(0);
                    if (pods < load.readyPods()) {
                        throw new IOException("the console shows only " + pods + " Pods");
                    }
                    figures.alone("console.keys", "keys", get("state").path("keys").asInt(0));
                });
        figures.time("console.ripple", () -> get("ripple"));
        figures.time("console.tree", () -> get("registry/tree?prefix=/registry/"));
        figures.time("console.search", () -> get("registry/tree?q=team-1+app-7"));
        figures.time(
                "console.findings",
                () -> {
                    JsonNode findings = get("findings").required("findings");
                    if (!findings.isEmpty()) {
                        throw new IOException("the console finds " + findings);
                    }
                });
    }

    /** Asks again while the console is still reading etcd, as its page does. */
    private JsonNode get(String route) throws IOException, InterruptedException {
        URI address =
                URI.create(
                        Files.readString(load.cluster.folder.resolve("data/console.url")).strip());
        HttpRequest request =
                HttpRequest.newBuilder(address.resolve("/api/" + route))
                        .header("Authorization", address.getQuery().replace("token=", "Bearer "))
                        .version(HttpClient.Version.HTTP_1_1)
                        .timeout(ANSWER_LIMIT)
                        .build();
        long began = System.nanoTime();
        try (HttpClient client = HttpClient.newHttpClient()) {
            while (true) {
                HttpResponse<String> response =
                        client.send(request, HttpResponse.BodyHandlers.ofString());
                if (response.statusCode() == 200) {
                    return JsonMapper.shared().readTree(response.body());
                }
                if (response.statusCode() != 503
                        || Processes.millisSince(began) > ANSWER_LIMIT.toMillis()) {
                    throw new IOException(
                            route + ": " + response.statusCode() + " " + response.body());
                }
                TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
            }
        }
    }
}
