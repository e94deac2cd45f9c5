package io.jarnetes.pki;

import io.jarnetes.text.pem.KeyMatch;
import io.jarnetes.text.pem.Pem;
import io.jarnetes.text.pem.TlsException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks for a single certificate. The methods {@code require...} throw a {@link PkiException}
 * whose message refers to the certificate as {@code name}.
 *
 * @param thorough whether signatures are verified even where key identifiers agree. In a new JVM
 *     that takes longer than all other checks together, and it finds only corrupted bytes
 */
record CertificateRules(Instant now, boolean thorough) {

    private static final String SUBJECT_KEY_ID = "2.5.29.14";
    private static final String AUTHORITY_KEY_ID = "2.5.29.35";

    /** A subject key identifier is wrapped in two octet strings. */
    private static final int KEY_ID_OFFSET = 4;

    void requireCurrent(X509Certificate certificate, String name) {
        Instant from = certificate.getNotBefore().toInstant();
        Instant until = certificate.getNotAfter().toInstant();
        if (now.isAfter(until)) {
            throw PkiException.expired(name, until);
        }
        if (now.isBefore(from)) {
            throw new PkiException(
                    name + " is not yet valid: it begins on " + from + " (is the clock right?)");
        }
    }

    void requireKey(X509Certificate certificate, String name, String key, String keyName) {
        PemFiles.parse(key, keyName, Pem::privateKey);
        if (!isKeyOf(certificate, key)) {
            throw new PkiException(keyName + " doesn't match " + name);
        }
    }

    boolean isKeyOf(X509Certificate certificate, String pem) {
        try {
            PrivateKey key = KeyMatch.keyOf(certificate, "", pem, "");
            // KeyMatch has already derived an Ed25519 key's public half.
            return !thorough
                    || key.getAlgorithm().startsWith("Ed")
                    || isPair(key, certificate.getPublicKey());
        } catch (TlsException e) {
            return false;
        }
    }

    static boolean isPair(PrivateKey key, PublicKey publicKey) {
        try {
            Signature signature = Signature.getInstance(Algorithm.signature(key));
            signature.initSign(key);
            byte[] signed = signature.sign();
            signature.initVerify(publicKey);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /**
     * @param chain a certificate, and any intermediate CAs
     */
    boolean chainsTo(List<X509Certificate> chain, List<X509Certificate> authorities) {
        X509Certificate first = chain.getFirst();
        List<X509Certificate> rest = chain.subList(1, chain.size());
        return authorities.contains(first)
                || authorities.stream().anyMatch(authority -> issued(authority, first))
                || (rest.stream().anyMatch(next -> issued(next, first))
                        && chainsTo(rest, authorities));
    }

    private boolean issued(X509Certificate issuer, X509Certificate certificate) {
        return Arrays.equals(
                        issuer.getSubjectX500Principal().getEncoded(),
                        certificate.getIssuerX500Principal().getEncoded())
                && ((!thorough && namesKeyOf(issuer, certificate))
                        || signed(issuer.getPublicKey(), certificate));
    }

    private static boolean namesKeyOf(X509Certificate issuer, X509Certificate certificate) {
        String own = extension(issuer, SUBJECT_KEY_ID);
        return own.length() > KEY_ID_OFFSET
                && extension(certificate, AUTHORITY_KEY_ID).contains(own.substring(KEY_ID_OFFSET));
    }

    private static String extension(X509Certificate certificate, String id) {
        byte[] value = certificate.getExtensionValue(id);
        return value == null ? "" : new String(value, StandardCharsets.ISO_8859_1);
    }

    static boolean signed(PublicKey issuer, X509Certificate certificate) {
        try {
            certificate.verify(issuer);
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /**
     * @param usage {@code client} or {@code server}
     */
    static void requireUsage(X509Certificate certificate, String name, String usage) {
        List<String> usages = Names.usages(certificate);
        if (!usages.contains(usage) && (usages.contains("client") || usages.contains("server"))) {
            throw new PkiException(name + " isn't for a " + usage);
        }
    }

    /**
     * An administrator's certificate is accepted for any user except a node, whose name comes from
     * its certificate.
     */
    static void requireUser(X509Certificate certificate, String name, Profile user) {
        boolean named = hasSubject(certificate, "CN=" + user.commonName());
        boolean master = hasSubject(certificate, "O=system:masters");
        String group = user.organizations().getFirst();
        boolean fits =
                switch (group) {
                    case "system:masters" -> master;
                    case "system:nodes" -> named && hasSubject(certificate, "O=" + group);
                    default -> named || master;
                };
        if (!fits) {
            throw new PkiException(
                    "%s belongs to %s, not to %s"
                            .formatted(
                                    name,
                                    subject(certificate)
                                            .filter(part -> part.matches("(CN|O)=.*"))
                                            .collect(Collectors.joining(",")),
                                    named ? "the group " + group : user.commonName()));
        }
    }

    static boolean hasSubject(X509Certificate certificate, String part) {
        return subject(certificate).anyMatch(part::equals);
    }

    private static Stream<String> subject(X509Certificate certificate) {
        return Stream.of(certificate.getSubjectX500Principal().getName().split(","));
    }

    /** Whether two certificates in PEM have the same key, or the same subject from the same CA. */
    static boolean sameHolder(String onePem, String otherPem) {
        List<X509Certificate> ones = Pem.usableCertificates(onePem);
        List<X509Certificate> others = Pem.usableCertificates(otherPem);
        if (ones.isEmpty() || others.isEmpty()) {
            return false;
        }
        X509Certificate one = ones.getFirst();
        X509Certificate other = others.getFirst();
        String issuer = extension(one, AUTHORITY_KEY_ID);
        return one.getPublicKey().equals(other.getPublicKey())
                || (!issuer.isEmpty()
                        && issuer.equals(extension(other, AUTHORITY_KEY_ID))
                        && one.getSubjectX500Principal().equals(other.getSubjectX500Principal()));
    }
}
