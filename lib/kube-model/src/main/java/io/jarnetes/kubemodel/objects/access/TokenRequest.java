package io.jarnetes.kubemodel.objects.access;

import io.jarnetes.kubemodel.KubeObject;
import java.time.Instant;
import java.util.Optional;

/** A token for a ServiceAccount. */
public final class TokenRequest extends KubeObject {

    public TokenRequest(KubeObject object) {
        super(object);
    }

    public String token() {
        return text("status", "token");
    }

    public Optional<Instant> expires() {
        return time(at("status", "expirationTimestamp"));
    }
}
