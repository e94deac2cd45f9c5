package example;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.javaoperatorsdk.operator.Operator;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.NoSuchAlgorithmException;
import javax.net.ssl.SSLContext;

/** Starts the operator and its webhook. It knows nothing about Jarnetes. */
public final class WebsiteOperator {

    private WebsiteOperator() {}

    public static void main(String[] args) throws IOException, NoSuchAlgorithmException {
        System.setProperty("javax.net.ssl.keyStore", "/tls/keystore.p12");
        System.setProperty("javax.net.ssl.keyStorePassword", System.getenv("KEYSTORE_PASSWORD"));
        SSLContext tls = SSLContext.getDefault();
        start(new KubernetesClientBuilder().build());
        new WebsiteWebhook(new InetSocketAddress(8443)).start(tls);
    }

    static Operator start(KubernetesClient client) {
        Operator operator = new Operator(settings -> settings.withKubernetesClient(client));
        operator.register(new WebsiteReconciler());
        operator.start();
        return operator;
    }
}
