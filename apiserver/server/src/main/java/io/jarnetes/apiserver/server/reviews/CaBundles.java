package io.jarnetes.apiserver.server.reviews;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.pem.Pem;
import io.jarnetes.text.pem.TlsException;
import java.io.IOException;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The field {@code caBundle} of webhooks and APIServices. */
public final class CaBundles {
    private CaBundles() {}

    /**
     * Its text; null if it is absent.
     *
     * @throws IOException if it has no certificates
     */
    public static @Nullable String pem(JsonNode parent) throws IOException {
        String bundle = Trees.text(parent, "caBundle");
        if (bundle.isEmpty()) {
            return null;
        }
        String pem = new String(Base64.getDecoder().decode(bundle), UTF_8);
        try {
            Pem.certificates(pem, "caBundle");
            return pem;
        } catch (TlsException e) {
            throw new IOException(
                    "unable to load root certificates: unable to parse bytes as PEM block", e);
        }
    }
}
