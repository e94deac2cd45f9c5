package io.jarnetes.apiserver.server.bootstrap;

import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.pem.Pem;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps the ConfigMap {@code extension-apiserver-authentication}, from which aggregated servers
 * learn whom to trust. This server only adds to it, because other API servers may still use other
 * CAs and headers. A CA leaves when it has expired.
 */
final class TrustedClients {

    private static final String NAMESPACE = "kube-system";
    private static final String NAME = "extension-apiserver-authentication";
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

    private final Seeder seeder;
    private final Supplier<Map<String, String>> ours;
    private final Clock clock;
    private List<Object> checked = List.of();

    /**
     * @param ours the entries of this server, from its files as they are now
     * @param clock the machine's, by which certificates expire
     */
    TrustedClients(Seeder seeder, Supplier<Map<String, String>> ours, Clock clock) {
        this.seeder = seeder;
        this.ours = ours;
        this.clock = clock;
    }

    /** Writes the ConfigMap if it lacks something. Cheap while nothing changes. */
    void renew() {
        Map<String, String> entries = ours.get();
        if (entries.isEmpty()) {
            return;
        }
        StoredObject found = seeder.cached("", "configmaps", NAMESPACE, NAME).orElse(null);
        List<Object> state =
                List.of(
                        entries,
                        found == null ? 0 : found.revision(),
                        clock.instant().truncatedTo(ChronoUnit.MINUTES));
        if (state.equals(checked)) {
            return;
        }
        if (found == null) {
            seeder.create(
                    "",
                    "configmaps",
                    merged(SystemObjects.configMap(NAMESPACE, NAME, Map.of()), entries));
        } else if (!merged(found.tree(), entries).equals(found.tree())) {
            seeder.update(
                    "",
                    "configmaps",
                    NAMESPACE,
                    NAME,
                    current -> merged(Objects.requireNonNull(current), entries));
        }
        checked = state;
    }

    private ObjectNode merged(ObjectNode configMap, Map<String, String> entries) {
        ObjectNode data = Trees.child(configMap, "data");
        entries.forEach((key, value) -> {
            String stored = Trees.text(data, key);
            data.put(
                    key,
                    key.endsWith("ca-file") ? certificates(stored, value) : names(stored, value));
        });
        return configMap;
    }

    private String certificates(String stored, String own) {
        Instant oldest = clock.instant().minus(CLOCK_SKEW);
        return Stream.of(stored, own)
                .flatMap(text -> Pem.usableCertificates(text).stream())
                .filter(each -> each.getNotAfter().toInstant().isAfter(oldest))
                .distinct()
                .map(TrustedClients::pem)
                .collect(Collectors.joining());
    }

    private static String pem(X509Certificate certificate) {
        try {
            return Pem.text("CERTIFICATE", certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("can't encode a certificate that was parsed", e);
        }
    }

    /** The union of two JSON arrays. */
    private static String names(String stored, String own) {
        ArrayNode all = Trees.array();
        try {
            Stream.of(stored, own)
                    .flatMap(text -> Trees.texts(JsonMapper.shared().readTree(text)).stream())
                    .distinct()
                    .forEach(all::add);
            return all.toString();
        } catch (JacksonException e) {
            // Nobody else can read the stored text either.
            return own;
        }
    }
}
