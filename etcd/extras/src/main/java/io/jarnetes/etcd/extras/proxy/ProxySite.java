package io.jarnetes.etcd.extras.proxy;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.server.http.HttpAnswer;
import io.jarnetes.etcd.server.http.HttpSite;
import io.jarnetes.etcd.server.net.PeerHttpClient;
import io.jarnetes.text.JsonQuote;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** {@code /health}, {@code /metrics} of a member, and {@code /proxy/metrics} of the proxy. */
final class ProxySite implements HttpSite {
    private static final int HEALTH_MILLIS = 1_000;
    private static final int METRICS_MILLIS = 10_000;

    private final Members members;
    private final PeerHttpClient http;
    private final URI member;
    private final ProxyMetrics metrics;
    private @Nullable CompletableFuture<HttpAnswer> scrape;

    /**
     * @param member the member whose metrics are shown
     */
    ProxySite(Members members, PeerHttpClient http, URI member, ProxyMetrics metrics) {
        this.members = members;
        this.http = http;
        this.member = member;
        this.metrics = metrics;
    }

    @Override
    public CompletableFuture<HttpAnswer> handle(HttpRequestHead request) {
        return switch (request.path()) {
            case "/health", "/proxy/health" ->
                    request.method().equals("GET")
                            ? health()
                            : CompletableFuture.completedFuture(
                                    HttpAnswer.text(405, "Method Not Allowed\n"));
            case "/metrics" -> sharedScrape();
            case "/proxy/metrics" ->
                    CompletableFuture.completedFuture(
                            HttpAnswer.of(200, Metrics.CONTENT_TYPE, metrics.registry.text()));
            default ->
                    CompletableFuture.completedFuture(HttpAnswer.text(404, "404 page not found\n"));
        };
    }

    private CompletableFuture<HttpAnswer> health() {
        RangeRequest get = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build();
        return Registration.<RangeResponse>one(to ->
                        KVGrpc.newStub(members)
                                .withDeadlineAfter(HEALTH_MILLIS, TimeUnit.MILLISECONDS)
                                .range(get, to))
                .handle((found, failure) -> {
                    Status status = failure == null ? Status.OK : Status.fromThrowable(failure);
                    boolean healthy =
                            status.isOk() || status.getCode() == Status.Code.PERMISSION_DENIED;
                    StringBuilder json = new StringBuilder("{\"health\":\"").append(healthy);
                    String why = healthy ? "" : "GET ERROR:" + status.getDescription();
                    JsonQuote.append(json.append("\",\"reason\":"), why);
                    return HttpAnswer.text(
                            healthy ? 200 : 503, json.append(healthy ? "}" : "}\n").toString());
                });
    }

    /** Requests at the same time share one connection to the member, and its answer. */
    private synchronized CompletableFuture<HttpAnswer> sharedScrape() {
        if (scrape == null || scrape.isDone()) {
            scrape = memberMetrics();
        }
        return scrape;
    }

    private CompletableFuture<HttpAnswer> memberMetrics() {
        return http.request(
                        "GET", member.resolve("/metrics"), Map.of(), new byte[0], METRICS_MILLIS)
                .handle((answer, failure) ->
                        failure == null
                                ? HttpAnswer.of(200, "text/plain; version=0.0.4", answer.text())
                                : HttpAnswer.text(500, "Internal server error\n"));
    }
}
