package example;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.api.model.admission.v1.AdmissionRequest;
import io.fabric8.kubernetes.api.model.admission.v1.AdmissionResponseBuilder;
import io.fabric8.kubernetes.api.model.admission.v1.AdmissionReview;
import io.fabric8.kubernetes.api.model.admission.v1.AdmissionReviewBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.net.InetSocketAddress;
import javax.net.ssl.SSLContext;

/** An admission webhook that refuses Websites with a reserved name. */
final class WebsiteWebhook implements AutoCloseable {

    private final KubernetesSerialization json = new KubernetesSerialization();
    private final HttpsServer server;

    WebsiteWebhook(InetSocketAddress address) throws IOException {
        server = HttpsServer.create(address, 0);
        server.createContext("/validate", this::review);
    }

    int port() {
        return server.getAddress().getPort();
    }

    void start(SSLContext tls) {
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.start();
    }

    private void review(HttpExchange exchange) throws IOException {
        AdmissionRequest request =
                json.unmarshal(exchange.getRequestBody(), AdmissionReview.class).getRequest();
        var response = new AdmissionResponseBuilder().withUid(request.getUid()).withAllowed(true);
        if ("admin".equals(request.getName())) {
            response.withAllowed(false)
                    .withStatus(new StatusBuilder().withMessage("admin is reserved").build());
        }
        AdmissionReview review =
                new AdmissionReviewBuilder().withResponse(response.build()).build();
        byte[] body = json.asJson(review).getBytes(UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
