package io.jarnetes.etcd.extras.discovery;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.config.BootException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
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

    private final HttpClient http;
    private final String url;
    private final Patience patience;

    /**
     * @param proxy a URL or an address; empty for none
     */
    UrlDiscovery(String url, String proxy, Patience patience, Log log) {
        super(patience, log);
        this.url = url.replaceFirst("/+$", "");
        this.patience = patience;
        HttpClient.Builder builder =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .followRedirects(HttpClient.Redirect.NORMAL);
        if (!proxy.isEmpty()) {
            URI at = URI.create(proxy.contains("://") ? proxy : "http://" + proxy);
            builder.proxy(ProxySelector.of(new InetSocketAddress(at.getHost(), at.getPort())));
        }
        http = builder.build();
    }

    private record Answer(JsonNode body, long index) {
        int error() {
            return body.path("errorCode").asInt(0);
        }
    }

    private static Answer answer(HttpResponse<String> response) {
        try {
            return new Answer(
                    JsonMapper.shared().readTree(response.body()),
                    response.headers().firstValueAsLong("X-Etcd-Index").orElse(0));
        } catch (JacksonException e) {
            throw new BootException("discovery: bad discovery endpoint", e);
        }
    }

    private Answer ask(HttpRequest.Builder request) {
        try {
            return answer(
                    http.send(
                            request.timeout(TIMEOUT).build(),
                            HttpResponse.BodyHandlers.ofString()));
        } catch (IOException e) {
            throw new SilentException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BootException("discovery: interrupted", e);
        }
    }

    private HttpRequest.Builder at(String rest) {
        return HttpRequest.newBuilder(URI.create(url + rest));
    }

    @Override
    int size() {
        Answer answer = ask(at("/_config/size"));
        if (answer.error() == KEY_NOT_FOUND) {
            throw new BootException("discovery: size key not found");
        }
        return size(answer.body().path("node").path("value").asString(""));
    }

    @Override
    State state() {
        Answer answer = ask(at(""));
        List<JsonNode> nodes = new ArrayList<>();
        answer.body().path("node").path("nodes").forEach(nodes::add);
        nodes.sort(Comparator.comparingLong(node -> node.path("createdIndex").asLong()));
        return new State(
                nodes.stream()
                        .map(node ->
                                new Registered(
                                        node.path("key").asString("").replaceFirst(".*/", ""),
                                        node.path("value").asString("")))
                        .filter(member -> !member.id().equals("_config"))
                        .toList(),
                answer.index());
    }

    @Override
    void register(Registered member) {
        String form = "value=" + URLEncoder.encode(member.urls(), StandardCharsets.UTF_8);
        Answer answer =
                ask(
                        at("/" + member.id() + "?prevExist=false")
                                .header("Content-Type", "application/x-www-form-urlencoded")
                                .PUT(HttpRequest.BodyPublishers.ofString(form)));
        if (answer.error() == KEY_EXISTS) {
            throw new BootException("discovery: found duplicate id");
        }
    }

    @Override
    void awaitChange(long since) {
        CompletableFuture<HttpResponse<String>> event =
                http.sendAsync(
                        at("?wait=true&recursive=true&waitIndex=" + (since + 1)).build(),
                        HttpResponse.BodyHandlers.ofString());
        if (!patience.await(event)) {
            Throwable failure = event.exceptionNow();
            throw new SilentException(
                    failure instanceof ExecutionException e && e.getCause() != null
                            ? e.getCause()
                            : failure);
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
