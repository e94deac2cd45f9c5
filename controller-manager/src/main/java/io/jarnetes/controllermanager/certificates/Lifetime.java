package io.jarnetes.controllermanager.certificates;

import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.access.CertificateSigningRequest;
import io.jarnetes.text.pem.Pem;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** How long a CertificateSigningRequest is kept; a pure function. */
final class Lifetime {

    private static final Duration DECIDED = Duration.ofHours(1);
    private static final Duration PENDING = Duration.ofHours(24);
    private static final Set<String> DECISIONS = Set.of("Approved", "Denied", "Failed");

    private Lifetime() {}

    /**
     * When the request may be deleted: an hour after it was denied, failed, or was approved and
     * signed; a day after it was approved but not signed, or was created but not decided; at once
     * when its certificate has expired.
     *
     * @return null if no such time is known yet
     */
    static @Nullable Instant end(CertificateSigningRequest request) {
        List<Condition> conditions = request.conditions();
        if (conditions.isEmpty()) {
            return request.creationTimestamp().plus(PENDING);
        }
        String certificate = request.certificate();
        List<Instant> ends = new ArrayList<>();
        for (Condition condition : conditions) {
            Instant at = KubeObject.time(condition.lastUpdateTime()).orElse(null);
            boolean approved = condition.type().equals("Approved");
            if (at != null && DECISIONS.contains(condition.type())) {
                ends.add(at.plus(approved && certificate.isEmpty() ? PENDING : DECIDED));
            }
            Instant past = approved && !certificate.isEmpty() ? notAfter(certificate) : null;
            if (past != null) {
                ends.add(past);
            }
        }
        return ends.stream().min(Instant::compareTo).orElse(null);
    }

    private static @Nullable Instant notAfter(String certificate) {
        try {
            String pem =
                    new String(Base64.getDecoder().decode(certificate), StandardCharsets.US_ASCII);
            return Pem.certificates(pem, "status.certificate").getFirst().getNotAfter().toInstant();
        } catch (RuntimeException e) {
            // It isn't a certificate that we can read, so its expiry is unknown.
            return null;
        }
    }
}
