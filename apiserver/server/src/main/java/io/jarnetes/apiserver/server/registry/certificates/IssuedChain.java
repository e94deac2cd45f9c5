package io.jarnetes.apiserver.server.registry.certificates;

import io.jarnetes.apiserver.formats.StringFormats;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.text.pem.AltName;
import io.jarnetes.text.pem.Pem;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The status with which a signer issues a PodCertificateRequest. The leaf must have the requested
 * key, and the times of the status. Nobody checks that the certificates form a chain.
 */
final class IssuedChain {

    private static final int MAX_BYTES = 100 * 1024;
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);
    private static final Duration REFRESH_MARGIN = Duration.ofMinutes(10);

    private IssuedChain() {}

    /** Each step runs only while there are no errors, as upstream's do. */
    static void validate(Field spec, Field status, Instant now) {
        Field chain = status.at("certificateChain");
        if (chain.bytes() > MAX_BYTES) {
            chain.tooLong(MAX_BYTES);
            return;
        }
        List<Pem.Block> blocks = Pem.blocks(chain.text());
        X509Certificate leaf = leaf(chain, blocks);
        PublicKey requested = leaf == null ? null : RequestedKeys.read(spec);
        if (leaf == null || requested == null) {
            return;
        }
        if (!requested.equals(leaf.getPublicKey())) {
            chain.invalid("leaf certificate was not issued to the requested public key");
            return;
        }
        for (String name : List.of("notBefore", "notAfter")) {
            if (!status.at(name).set()) {
                status.at(name)
                        .required("must be present and consistent with the issued certificate");
            }
        }
        if (!status.at("beginRefreshAt").set()) {
            status.at("beginRefreshAt")
                    .required("must be present and in the range [notbefore+10min, notafter-10min]");
        }
        if (status.errors().isEmpty()) {
            times(status, leaf, spec.at("maxExpirationSeconds").number(), now);
        }
        for (int i = 1; i < blocks.size() && status.errors().isEmpty(); i++) {
            if (!blocks.get(i).isCertificate()) {
                // The misspelling is upstream's.
                chain.invalid(
                        "issued certificate chain must consist entirely of CERTFICATE PEM blocks");
            } else if (blocks.get(i).certificate().isEmpty()) {
                chain.invalid("intermediate certificate does not parse as valid X.509");
            }
        }
    }

    /** Checks the first certificate and its names; null if there is none. */
    private static @Nullable X509Certificate leaf(Field chain, List<Pem.Block> blocks) {
        if (blocks.isEmpty()) {
            chain.invalidText("issued certificate chain must contain at least one certificate");
            return null;
        }
        if (!blocks.getFirst().isCertificate()) {
            chain.invalid(
                    "issued certificate chain must consist entirely of CERTIFICATE PEM blocks");
            return null;
        }
        X509Certificate leaf = blocks.getFirst().certificate().orElse(null);
        if (leaf == null) {
            chain.invalid("leaf certificate does not parse as valid X.509");
            return null;
        }
        names(leaf, AltName.Kind.DNS).forEach(name -> dnsName(chain, name));
        names(leaf, AltName.Kind.EMAIL)
                .filter(address -> !StringFormats.holds("email", address))
                .forEach(address ->
                        chain.invalid(
                                address,
                                "leaf certificate should not contain invalid EmailAddress"));
        return leaf;
    }

    private static Stream<String> names(X509Certificate leaf, AltName.Kind kind) {
        return AltName.of(leaf).stream().filter(name -> name.kind() == kind).map(AltName::text);
    }

    private static void dnsName(Field chain, String name) {
        if (name.isEmpty()) {
            chain.invalid(name, "leaf certificate should not contain empty DNSName");
        }
        if (name.contains("..")) {
            chain.invalid(name, "leaf certificate's DNSName should not contain '..'");
        }
        if (name.startsWith(".") || name.endsWith(".")) {
            chain.invalid(name, "leaf certificate's DNSName should not start or end with '.'");
        }
    }

    private static void times(Field status, X509Certificate leaf, long maxSeconds, Instant now) {
        Field chain = status.at("certificateChain");
        Field notBefore = status.at("notBefore");
        Field notAfter = status.at("notAfter");
        Field refresh = status.at("beginRefreshAt");
        Instant start = leaf.getNotBefore().toInstant();
        Instant end = leaf.getNotAfter().toInstant();
        Duration lifetime = Duration.between(start, end);
        // Go shows a duration in nanoseconds, and stops counting at 292 years.
        long shown = TimeUnit.NANOSECONDS.convert(lifetime);
        if (!Instant.parse(notBefore.text()).equals(start)) {
            notBefore.invalid("must be set to the NotBefore time encoded in the leaf certificate");
        } else if (Duration.between(start, now).abs().compareTo(CLOCK_SKEW) >= 0) {
            notBefore.invalid("must be set to within 5 minutes of kube-apiserver's current time");
        } else if (!Instant.parse(notAfter.text()).equals(end)) {
            notAfter.invalid("must be set to the NotAfter time encoded in the leaf certificate");
        } else if (lifetime.toHours() < 1) {
            chain.invalid(shown, "leaf certificate lifetime must be >= 1 hour");
        } else if (lifetime.toSeconds() > maxSeconds) {
            chain.invalid(
                    shown,
                    "leaf certificate lifetime must be <= spec.maxExpirationSeconds ("
                            + maxSeconds
                            + ")");
        } else if (Instant.parse(refresh.text()).isBefore(start.plus(REFRESH_MARGIN))) {
            refresh.invalid("must be at least 10 minutes after status.notBefore");
        } else if (Instant.parse(refresh.text()).isAfter(end.minus(REFRESH_MARGIN))) {
            refresh.invalid("must be at least 10 minutes before status.notAfter");
        }
    }
}
