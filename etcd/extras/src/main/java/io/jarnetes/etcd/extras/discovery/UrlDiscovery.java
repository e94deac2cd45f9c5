package io.jarnetes.etcd.extras.discovery;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.net.client.UrlClient;
import io.jarnetes.net.client.WholeResponse;
import io.jarnetes.text.GoUrl;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Members register in a directory of an etcd that serves API v2. The directory's URL is the token,
 * and its key {@code _config/size} says how many members there will be.
 */
final class UrlDiscovery extends Registry implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int KEY_NOT_FOUND = 100;
    private static final int KEY_EXISTS = 105;

    private final ExecutorService waits = Executors.newVirtualThreadPerTaskExecutor();
    private final UrlClient http;
    private final String url;
    private final Waiter waiter;

    /**
     * @param proxy a URL or an address; empty for none
     */
    UrlDiscovery(String url, String proxy, Waiter waiter, Log log) {
        super(waiter, log);
        this.url = url.replaceFirst("(?<!/)/+$", "");
        this.waiter = waiter;
        String proxyUrl = proxy.contains("://") ? proxy : "http://" + proxy;
        URI via = proxy.isEmpty() ? null : GoUrl.uri(proxyUrl);
        this.http = new UrlClient(null, _ -> via);
    }

    private record Answer(JsonNode body, long index) {
        int error() {
            return body.path("errorCode").asInt(0);
        }
    }

    private static Answer answer(WholeResponse response) {
        String index = response.header("X-Etcd-Index");
        try {
            return new Answer(
                    JsonMapper.shared().readTree(response.text(StandardCharsets.UTF_8)),
                    index.isEmpty() ? 0 : Long.parseLong(index));
        } catch (JacksonException | NumberFormatException e) {
            throw new BootException("discovery: bad discovery endpoint", e);
        }
    }

    private Answer ask(String method, String rest, String form) {
        return answer(send(method, rest, form, TIMEOUT));
    }

    private WholeResponse send(String method, String rest, String form, Duration time) {
        Map<String, String> headers =
                form.isEmpty()
                        ? Map.of()
                        : Map.of("Content-Type", "application/x-www-form-urlencoded");
        try {
            return http.send(
                    method,
                    GoUrl.uri(url + rest),
                    headers,
                    form.getBytes(StandardCharsets.UTF_8),
                    time);
        } catch (IOException e) {
            throw new SilentException(e);
        }
    }

    @Override
    int size() {
        Answer answer = ask("GET", "/_config/size", "");
        if (answer.error() == KEY_NOT_FOUND) {
            throw new BootException("discovery: size key not found");
        }
        return size(answer.body().path("node").path("value").asString(""));
    }

    @Override
    State state() {
        Answer answer = ask("GET", "", "");
        List<JsonNode> nodes = new ArrayList<>();
        answer.body().path("node").path("nodes").forEach(nodes::add);
        nodes.sort(Comparator.comparingLong(node -> node.path("createdIndex").asLong()));
        return new State(
                nodes.stream()
                        .map(node ->
                                new Registered(
                                        node.path("key").asString("").replaceFirst("^.*/", ""),
                                        node.path("value").asString("")))
                        .filter(member -> !member.id().equals("_config"))
                        .toList(),
                answer.index());
    }

    @Override
    void register(Registered member) {
        String form = "value=" + URLEncoder.encode(member.urls(), StandardCharsets.UTF_8);
        Answer answer = ask("PUT", "/" + member.id() + "?prevExist=false", form);
        if (answer.error() == KEY_EXISTS) {
            throw new BootException("discovery: found duplicate id");
        }
    }

    @Override
    void awaitChange(long since) {
        String query = "?wait=true&recursive=true&waitIndex=" + (since + 1);
        CompletableFuture<?> event =
                CompletableFuture.runAsync(() -> send("GET", query, "", Duration.ZERO), waits);
        if (!waiter.await(event)) {
            Throwable failure = event.exceptionNow();
            throw failure instanceof SilentException silent ? silent : new SilentException(failure);
        }
    }

    @Override
    public void close() {
        // An interrupt closes the socket that a virtual thread reads.
        waits.shutdownNow();
        http.close();
    }
}
