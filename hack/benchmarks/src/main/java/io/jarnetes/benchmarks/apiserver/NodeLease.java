package io.jarnetes.benchmarks.apiserver;

import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Lease that is renewed as a kubelet does it: by an update with the version of the last answer.
 */
final class NodeLease implements ApiRequests.Form.Body {
    private static final String PATH =
            "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";
    private static final Pattern VERSION = Pattern.compile("\"resourceVersion\":\"(\\d+)\"");
    private static final DateTimeFormatter MICROS =
            new DateTimeFormatterBuilder().appendInstant(6).toFormatter(Locale.ROOT);

    private final String name;
    private final StringBuilder answer = new StringBuilder();

    NodeLease(String name) {
        this.name = name;
    }

    CompletableFuture<Boolean> create(ApiConnection connection) {
        CompletableFuture<Boolean> created = new CompletableFuture<>();
        connection.send(
                "POST",
                PATH,
                ApiObjects.JSON,
                of(0),
                new ApiConnection.Answer() {
                    @Override
                    public void data(ByteBuf part) {
                        answered(part);
                    }

                    @Override
                    public void end(int status) {
                        if (status == 201) {
                            created.complete(true);
                        } else {
                            created.completeExceptionally(
                                    new IOException("POST " + PATH + " ended with " + status));
                        }
                    }
                });
        return created;
    }

    ApiRequests.Form renewal() {
        return new ApiRequests.Form("PUT", 200, _ -> PATH + "/" + name, this);
    }

    @Override
    public byte[] of(long number) {
        Matcher found = VERSION.matcher(answer);
        String version = found.find() ? found.group(1) : "";
        answer.setLength(0);
        return ApiObjects.bytes(
                """
                {"metadata":{"name":"%s","resourceVersion":"%s"},"spec":{"holderIdentity":"%s",\
                "leaseDurationSeconds":40,"renewTime":"%s"}}\
                """
                        .formatted(name, version, name, MICROS.format(Instant.now())));
    }

    @Override
    public void answered(ByteBuf part) {
        answer.append(part.toString(StandardCharsets.US_ASCII));
    }
}
