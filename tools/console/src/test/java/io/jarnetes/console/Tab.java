package io.jarnetes.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.base.log.ConsoleLog;
import io.jarnetes.base.log.Log;
import io.jarnetes.console.http.Feature;
import io.jarnetes.etcd.access.client.ClientConfig;
import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A console on a free port, and a client of it that has the token. */
final class Tab implements AutoCloseable {
    final String token = Console.newToken();
    final Console console;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    Tab(boolean readOnly, Log log, Function<ConsoleConfig, List<Feature>> features)
            throws IOException {
        ConsoleConfig config =
                new ConsoleConfig(
                        new InetSocketAddress("127.0.0.1", 0), token, readOnly, "jarnetes", log);
        console = Console.start(config, () -> features.apply(config));
    }

    static Tab of(boolean readOnly, String... endpoints) throws IOException {
        Duration limit = Duration.ofSeconds(60);
        ClientConfig etcd =
                new ClientConfig(List.of(endpoints), limit, limit, limit, 0, 0, null, null);
        return of(
                readOnly,
                Source.etcd(etcd, StoredValues.inClear(), List.of(), List.of(), ""),
                etcd);
    }

    static Tab of(boolean readOnly, Source snapshot) throws IOException {
        return of(readOnly, snapshot, null);
    }

    private static Tab of(boolean readOnly, Source source, @Nullable ClientConfig etcd)
            throws IOException {
        return new Tab(
                readOnly,
                new ConsoleLog(System.err, "console"),
                config -> {
                    ClusterViews members = new ClusterViews(etcd, source, null, config);
                    return List.of(members, new StoreViews(source, config, members, Map.of()));
                });
    }

    /**
     * @param query name, value, name, value
     */
    JsonNode get(String route, Object... query) {
        StringBuilder target = new StringBuilder(route).append('?');
        for (int i = 0; i < query.length; i += 2) {
            target.append(query[i])
                    .append('=')
                    .append(URLEncoder.encode(query[i + 1].toString(), UTF_8))
                    .append('&');
        }
        return JsonMapper.shared()
                .readTree(send(target.toString(), HttpResponse.BodyHandlers.ofString()));
    }

    String error(String route, Object... query) {
        return get(route, query).at("/error/code").asString("");
    }

    Stream<JsonNode> events(String name) {
        return send("events?only=" + name, HttpResponse.BodyHandlers.ofLines())
                .filter(line -> line.startsWith("data: "))
                .map(line -> JsonMapper.shared().readTree(line.substring("data: ".length())));
    }

    /** Returns the HTTP status. */
    int post(String target) {
        HttpRequest post =
                request(target)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.noBody())
                        .build();
        return http.sendAsync(post, HttpResponse.BodyHandlers.discarding()).join().statusCode();
    }

    private <T> T send(String target, HttpResponse.BodyHandler<T> body) {
        return http.sendAsync(request(target).build(), body).join().body();
    }

    private HttpRequest.Builder request(String target) {
        URI address = URI.create("http://127.0.0.1:" + console.port() + "/api/" + target);
        return HttpRequest.newBuilder(address).header("Authorization", "Bearer " + token);
    }

    void awaitState(String field, Object value) {
        Eventually.until(
                field + " " + value,
                () -> {
                    JsonNode state = get("state");
                    assertThat(state.path(field).asString())
                            .as("%s", state)
                            .isEqualTo(value.toString());
                    return true;
                });
    }

    /** Waits until the console has seen exactly this revision. */
    long seen(long revision) {
        awaitState("revision", revision);
        awaitState("caughtUp", true);
        return revision;
    }

    /** A line for each item, with the values at these JSON pointers. */
    static List<String> rows(JsonNode items, String... pointers) {
        return items.valueStream()
                .map(item ->
                        Arrays.stream(pointers)
                                .map(pointer -> item.at(pointer).asString(""))
                                .collect(Collectors.joining(" ")))
                .toList();
    }

    @Override
    public void close() {
        http.shutdownNow();
        console.close();
    }
}
