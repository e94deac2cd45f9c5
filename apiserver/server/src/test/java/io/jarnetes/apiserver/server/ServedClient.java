package io.jarnetes.apiserver.server;

import io.jarnetes.base.tls.AnyCertificate;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A client for our API server or upstream's, which doesn't verify the certificate. */
public final class ServedClient implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final URI server;
    private final HttpClient client;

    public ServedClient(URI server) {
        this.server = server;
        try {
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(null, new TrustManager[] {new AnyCertificate()}, new SecureRandom());
            client = HttpClient.newBuilder().sslContext(tls).build();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    public record Reply(int status, String type, Map<String, String> headers, String body) {
        public JsonNode json() {
            return JsonMapper.shared().readTree(body);
        }
    }

    private HttpRequest request(
            String method, String path, Map<String, String> headers, String body) {
        return request(method, path, headers, body.getBytes(StandardCharsets.UTF_8));
    }

    private HttpRequest request(
            String method, String path, Map<String, String> headers, byte[] body) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(server + path))
                        .timeout(PATIENCE)
                        .method(
                                method,
                                body.length == 0
                                        ? HttpRequest.BodyPublishers.noBody()
                                        : HttpRequest.BodyPublishers.ofByteArray(body));
        headers.forEach(request::header);
        return request.build();
    }

    public Reply call(String method, String path, Map<String, String> headers, String body)
            throws IOException, InterruptedException {
        return call(method, path, headers, body.getBytes(StandardCharsets.UTF_8));
    }

    public Reply call(String method, String path, Map<String, String> headers, byte[] body)
            throws IOException, InterruptedException {
        HttpResponse<String> response =
                client.send(
                        request(method, path, headers, body), HttpResponse.BodyHandlers.ofString());
        Map<String, String> given = new java.util.TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        response.headers().map().forEach((name, all) -> given.put(name, String.join(" | ", all)));
        return new Reply(
                response.statusCode(),
                given.getOrDefault("content-type", "-"),
                given,
                response.body());
    }

    /** The status and, after an error, the body. It doesn't wait for the end of a watch. */
    public Reply begin(String method, String path, Map<String, String> headers, String body)
            throws IOException, InterruptedException {
        HttpResponse<InputStream> response =
                client.send(
                        request(method, path, headers, body),
                        HttpResponse.BodyHandlers.ofInputStream());
        try (InputStream in = response.body()) {
            String error =
                    response.statusCode() < 300
                            ? ""
                            : new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return new Reply(
                    response.statusCode(),
                    response.headers().firstValue("Content-Type").orElse("-"),
                    Map.of(),
                    error);
        }
    }

    /** The lines of a response as they arrive; returns when the response has begun. */
    BufferedReader lines(String path, Map<String, String> headers)
            throws IOException, InterruptedException {
        return new BufferedReader(
                new InputStreamReader(stream(path, headers).body(), StandardCharsets.UTF_8));
    }

    /** Like {@link #lines}, for bytes. */
    HttpResponse<InputStream> stream(String path, Map<String, String> headers)
            throws IOException, InterruptedException {
        return client.send(
                request("GET", path, headers, ""), HttpResponse.BodyHandlers.ofInputStream());
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
