package io.jarnetes.apiserver.server.webhook;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.jarnetes.apiserver.server.TestIdentity;
import io.jarnetes.base.tls.Tls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** A server on a free port of 127.0.0.1, with a certificate for that address. */
public final class LoopbackServer implements AutoCloseable {

    private final HttpsServer server;
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final String certificate;
    private final List<Question> asked = new CopyOnWriteArrayList<>();

    public record Question(String method, String path, String authorization, String body) {}

    public record Answer(int status, String body, Map<String, String> headers) {
        public Answer(int status, String body) {
            this(status, body, Map.of());
        }
    }

    public LoopbackServer(Function<Question, Answer> answers) {
        this("127.0.0.1", answers);
    }

    /** With a certificate for another name. */
    public LoopbackServer(String name, Function<Question, Answer> answers) {
        try {
            Tls.Identity identity = TestIdentity.of(name);
            certificate = TestIdentity.authority(identity);
            server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
            server.setHttpsConfigurator(new HttpsConfigurator(TestIdentity.context(identity)));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        server.createContext("/", exchange -> serve(exchange, answers));
        server.setExecutor(executor);
        server.start();
    }

    private void serve(HttpExchange exchange, Function<Question, Answer> answers)
            throws IOException {
        String authorization = exchange.getRequestHeaders().getFirst("Authorization");
        Question question =
                new Question(
                        exchange.getRequestMethod(),
                        exchange.getRequestURI().getPath(),
                        authorization == null ? "" : authorization,
                        new String(
                                exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        asked.add(question);
        Answer answer = answers.apply(question);
        byte[] body = answer.body.getBytes(StandardCharsets.UTF_8);
        answer.headers.forEach(exchange.getResponseHeaders()::set);
        exchange.sendResponseHeaders(answer.status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    public String url() {
        return "https://127.0.0.1:" + server.getAddress().getPort();
    }

    /** The certificate in PEM. */
    public String certificate() {
        return certificate;
    }

    /** All requests so far. */
    public List<Question> asked() {
        return asked;
    }

    /** Writes a kubeconfig file for this server. */
    public Path kubeconfig(Path file) throws IOException {
        return Files.writeString(
                file,
                """
                apiVersion: v1
                kind: Config
                current-context: c
                contexts: [{name: c, context: {cluster: s, user: u}}]
                users: [{name: u, user: {token: secret}}]
                clusters:
                - name: s
                  cluster:
                    server: %s/hook
                    certificate-authority-data: %s
                """
                        .formatted(
                                url(),
                                Base64.getEncoder()
                                        .encodeToString(
                                                certificate.getBytes(StandardCharsets.US_ASCII))));
    }

    @Override
    public void close() {
        server.stop(0);
        executor.shutdownNow();
    }
}
