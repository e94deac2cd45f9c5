package io.jarnetes.base.tls;

import io.jarnetes.text.pem.AltName;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the chains from a certificate to known authorities by the rules of Go's crypto/x509, with
 * its error texts.
 *
 * <p>The other certificates that a peer sends are a pool to pick intermediates from, so neither
 * their order nor extra ones matter. Every certificate of a chain must be valid now, the authority
 * included; authorities must be marked as such and allowed to sign, keep to their path length and
 * name constraints, and allow the purpose if they list any. Key usages of the leaf, Netscape types
 * and certificate policies are ignored.
 */
final class Chains {

    /** The purpose that a certificate must allow. */
    enum Purpose {
        SERVER("1.3.6.1.5.5.7.3.1"),
        CLIENT("1.3.6.1.5.5.7.3.2");

        private static final String ANY = "2.5.29.37.0";

        private final String identifier;

        Purpose(String identifier) {
            this.identifier = identifier;
        }

        private boolean isAllowedBy(X509Certificate certificate) throws CertificateException {
            List<String> usages = certificate.getExtendedKeyUsage();
            return usages == null
                    || usages.isEmpty()
                    || usages.contains(identifier)
                    || usages.contains(ANY);
        }
    }

    private static final int MOST_CANDIDATES = 100;
    private static final int MOST_REMEMBERED = 1000;
    private static final int KEY_CERT_SIGN = 5;

    /** The last number of each critical extension under 2.5.29 that we understand. */
    private static final Set<String> UNDERSTOOD =
            Set.of("15", "17", "19", "30", "31", "32", "33", "35", "36", "37", "54");

    private final List<X509Certificate> authorities;
    private final Clock clock;

    /**
     * Certificates with their issuers, whose signatures were verified before: peers present the
     * same certificates each time. The key is a list, because the first call of a record's {@code
     * hashCode} generates code, which every command would pay for.
     */
    private final Map<List<X509Certificate>, Boolean> verified = new ConcurrentHashMap<>();

    Chains(List<X509Certificate> authorities, Clock clock) {
        this.authorities = List.copyOf(authorities);
        this.clock = clock;
    }

    List<X509Certificate> authorities() {
        return authorities;
    }

    /**
     * Returns a chain that is valid for the purpose.
     *
     * @param shown the leaf, then others in any order
     * @return the leaf, intermediate certificates, the authority
     * @throws CertificateException in Go's words, when there is none
     */
    List<X509Certificate> verify(List<X509Certificate> shown, Purpose purpose)
            throws CertificateException {
        if (shown.isEmpty()) {
            throw refused("tls: peer didn't provide a certificate");
        }
        X509Certificate leaf = shown.getFirst();
        Search search = new Search(shown.subList(1, shown.size()));
        CertificateException failure = search.invalid(leaf, List.of(), false);
        if (failure == null) {
            if (authorities.contains(leaf)) {
                search.found.add(List.of(leaf));
            } else {
                failure = search.extend(List.of(leaf));
            }
        }
        if (failure != null) {
            throw failure;
        }
        for (List<X509Certificate> chain : search.found) {
            failure = unfit(chain, purpose, failure);
            if (failure == null) {
                return chain;
            }
        }
        throw failure == null ? refused("x509: no valid chains built") : failure;
    }

    /**
     * Why a whole chain can't be used. Go reports a name that isn't allowed rather than a wrong
     * usage.
     */
    private static @Nullable CertificateException unfit(
            List<X509Certificate> chain, Purpose purpose, @Nullable CertificateException before)
            throws CertificateException {
        for (X509Certificate certificate : chain) {
            if (!purpose.isAllowedBy(certificate)) {
                return before == null
                        ? refused("x509: certificate specifies an incompatible key usage")
                        : before;
            }
        }
        String name = NameConstraints.violation(chain);
        return name == null
                ? null
                : refused(
                        "x509: a root or intermediate certificate is not authorized to sign for"
                                + " this name: "
                                + name);
    }

    /** Has no reason of its own, because the JDK would then send another alert. */
    static final class UnknownAuthorityException extends CertificateException {
        private static final long serialVersionUID = 1;

        private UnknownAuthorityException(String message) {
            super(message, refused(message).getCause());
        }
    }

    /** One search for chains. */
    private final class Search {
        private final List<X509Certificate> intermediates;
        private final Instant now = clock.instant();
        private final List<List<X509Certificate>> found = new ArrayList<>();
        private int candidates;

        Search(List<X509Certificate> intermediates) {
            this.intermediates = intermediates;
        }

        /**
         * Extends this chain in all possible ways and collects the valid ones, or says why there
         * are none.
         */
        @Nullable CertificateException extend(List<X509Certificate> chain) {
            X509Certificate last = chain.getLast();
            byte[] issuer = last.getIssuerX500Principal().getEncoded();
            int before = found.size();
            CertificateException failure = null;
            String hint = "";
            for (boolean root : new boolean[] {true, false}) {
                for (X509Certificate parent : root ? authorities : intermediates) {
                    if (!Arrays.equals(issuer, parent.getSubjectX500Principal().getEncoded())) {
                        continue;
                    }
                    if (++candidates > MOST_CANDIDATES) {
                        return refused(
                                "x509: signature check attempts limit reached while verifying"
                                        + " certificate chain");
                    }
                    if (isIn(chain, parent)) {
                        continue;
                    }
                    String refusal = refusal(last, parent);
                    if (refusal == null) {
                        failure = invalid(parent, chain, !root);
                        refusal = failure == null ? null : failure.getMessage();
                    }
                    if (refusal != null) {
                        hint = hint.isEmpty() ? hint(refusal, parent) : hint;
                        continue;
                    }
                    List<X509Certificate> longer = new ArrayList<>(chain);
                    longer.add(parent);
                    if (root) {
                        found.add(longer);
                    } else {
                        failure = extend(longer);
                    }
                }
            }
            if (found.size() > before) {
                return null;
            }
            return failure == null
                    ? new UnknownAuthorityException(
                            "x509: certificate signed by unknown authority" + hint)
                    : failure;
        }

        /** What is wrong with a certificate that is to stand above {@code below} in a chain. */
        @Nullable CertificateException invalid(
                X509Certificate certificate, List<X509Certificate> below, boolean intermediate) {
            if (!isUnderstood(certificate)) {
                return refused("x509: unhandled critical extension");
            }
            Instant from = certificate.getNotBefore().toInstant();
            Instant until = certificate.getNotAfter().toInstant();
            if (now.isBefore(from) || now.isAfter(until)) {
                return refused(
                        BasicReason.EXPIRED,
                        "x509: certificate has expired or is not yet valid: current time %s is %s %s"
                                .formatted(
                                        now.truncatedTo(ChronoUnit.SECONDS),
                                        now.isBefore(from) ? "before" : "after",
                                        now.isBefore(from) ? from : until));
            }
            // The JDK returns an authority's path length, MAX_VALUE for no limit, and -1 for other
            // certificates.
            int length = certificate.getBasicConstraints();
            if (intermediate && length < 0) {
                return refused("x509: certificate is not authorized to sign other certificates");
            }
            return length >= 0 && below.size() - 1 > length
                    ? refused("x509: too many intermediates for path length constraint")
                    : null;
        }
    }

    /**
     * Adds the cause by which TLS engines choose the same alert as Go: expired certificate, or bad
     * certificate.
     */
    private static CertificateException refused(String message) {
        return refused(BasicReason.INVALID_SIGNATURE, message);
    }

    private static CertificateException refused(BasicReason reason, String message) {
        return new CertificateException(
                message, new CertPathValidatorException(message, null, null, -1, reason));
    }

    private static String hint(String refusal, X509Certificate parent) {
        return " (possibly because of \"%s\" while trying to verify candidate authority certificate \"%s\")"
                .formatted(refusal, Subjects.commonName(parent));
    }

    /**
     * The same name and key may be certified more than once, which could lead to an endless loop.
     */
    private static boolean isIn(List<X509Certificate> chain, X509Certificate candidate) {
        for (X509Certificate certificate : chain) {
            if (certificate.getSubjectX500Principal().equals(candidate.getSubjectX500Principal())
                    && certificate.getPublicKey().equals(candidate.getPublicKey())
                    && Arrays.equals(
                            certificate.getExtensionValue(AltName.EXTENSION),
                            candidate.getExtensionValue(AltName.EXTENSION))) {
                return true;
            }
        }
        return false;
    }

    /** Why {@code issuer} didn't sign {@code certificate}, or wasn't allowed to; null if it did. */
    private @Nullable String refusal(X509Certificate certificate, X509Certificate issuer) {
        boolean authority = issuer.getBasicConstraints() >= 0 || issuer.getVersion() < 3;
        boolean[] usage = issuer.getKeyUsage();
        if (!authority || usage != null && !usage[KEY_CERT_SIGN]) {
            return "x509: invalid signature: parent certificate cannot sign this kind of"
                    + " certificate";
        }
        List<X509Certificate> signed = List.of(certificate, issuer);
        if (verified.containsKey(signed)) {
            return null;
        }
        String algorithm = certificate.getSigAlgName();
        if (algorithm.startsWith("SHA1with") || algorithm.startsWith("MD")) {
            return "x509: cannot verify signature: insecure algorithm " + algorithm;
        }
        try {
            certificate.verify(issuer.getPublicKey());
        } catch (GeneralSecurityException e) {
            return switch (issuer.getPublicKey().getAlgorithm()) {
                case "RSA" -> "crypto/rsa: verification error";
                case "EC" -> "x509: ECDSA verification failure";
                default -> "x509: Ed25519 verification failure";
            };
        }
        if (verified.size() >= MOST_REMEMBERED) {
            verified.clear();
        }
        verified.put(signed, true);
        return null;
    }

    private static boolean isUnderstood(X509Certificate certificate) {
        Set<String> critical = certificate.getCriticalExtensionOIDs();
        if (critical == null) {
            return true;
        }
        for (String extension : critical) {
            if (!extension.startsWith("2.5.29.")
                    || !UNDERSTOOD.contains(extension.substring("2.5.29.".length()))) {
                return false;
            }
        }
        return (!critical.contains(AltName.EXTENSION) || !AltName.of(certificate).isEmpty())
                && (!critical.contains(NameConstraints.EXTENSION)
                        || NameConstraints.areUnderstood(certificate));
    }
}
