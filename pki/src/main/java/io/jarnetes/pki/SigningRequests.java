package io.jarnetes.pki;

import io.jarnetes.text.pem.Der;
import io.jarnetes.text.pem.Pem;
import io.jarnetes.text.pem.PublicKeys;
import io.jarnetes.text.pem.Signatures;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code spec.request} of a CertificateSigningRequest. Validation, admission and the signer
 * all use this class, so the request that is signed is the one that was admitted.
 */
public final class SigningRequests {
    private static final String MALFORMED = "x509: malformed certificate request";
    private static final String RSA_MD5 = "1.2.840.113549.1.1.4";
    private static final String RSA_PSS = "1.2.840.113549.1.1.10";

    /** The signatures that Go verifies. */
    private static final Set<String> ALGORITHMS =
            Set.of(
                    RSA_PSS,
                    "1.2.840.113549.1.1.5", // RSA with SHA-1, SHA-256, SHA-384 and SHA-512
                    "1.2.840.113549.1.1.11",
                    "1.2.840.113549.1.1.12",
                    "1.2.840.113549.1.1.13",
                    "1.2.840.10045.4.1", // ECDSA with the same four
                    "1.2.840.10045.4.3.2",
                    "1.2.840.10045.4.3.3",
                    "1.2.840.10045.4.3.4",
                    "1.3.101.112"); // Ed25519

    private SigningRequests() {}

    /**
     * The request (PKCS #10) in the first PEM block. Further blocks are ignored, as upstream does.
     *
     * @param base64 the field as it is in JSON
     * @throws IOException if that block isn't a request, or isn't signed with the request's key
     */
    public static PKCS10CertificationRequest read(String base64) throws IOException {
        try {
            List<Pem.Block> blocks =
                    Pem.blocks(
                            new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8));
            if (blocks.isEmpty() || !blocks.getFirst().label().equals("CERTIFICATE REQUEST")) {
                throw new IOException("PEM block type must be CERTIFICATE REQUEST");
            }
            return read(blocks.getFirst().der());
        } catch (IllegalArgumentException e) {
            throw new IOException(MALFORMED, e);
        }
    }

    /** Like {@link #read(String)}, for a request without PEM around it. */
    public static PKCS10CertificationRequest read(byte[] der) throws IOException {
        try {
            byte[] signed = Der.bytes(Der.sequence(der).getObjectAt(0));
            PKCS10CertificationRequest request = new PKCS10CertificationRequest(der);
            verify(request, signed);
            return request;
        } catch (RuntimeException e) {
            // BouncyCastle reports malformed input with many kinds of unchecked exceptions.
            throw new IOException(MALFORMED, e);
        }
    }

    /** The SubjectPublicKeyInfo of a request in DER, whose signature may be wrong. */
    public static byte[] unverifiedKey(byte[] der) throws IOException {
        try {
            return new PKCS10CertificationRequest(der).getSubjectPublicKeyInfo().getEncoded();
        } catch (RuntimeException e) {
            throw new IOException(MALFORMED, e);
        }
    }

    /** The subject alternative names that a request asks for; null for none. */
    public static @Nullable GeneralNames names(PKCS10CertificationRequest request) {
        for (var attribute :
                request.getAttributes(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest)) {
            Extensions extensions =
                    Extensions.getInstance(attribute.getAttrValues().getObjectAt(0));
            Extension names = extensions.getExtension(Extension.subjectAlternativeName);
            if (names != null) {
                return GeneralNames.getInstance(names.getParsedValue());
            }
        }
        return null;
    }

    private static void verify(PKCS10CertificationRequest request, byte[] signed)
            throws IOException {
        AlgorithmIdentifier algorithm = request.getSignatureAlgorithm();
        String id = algorithm.getAlgorithm().getId();
        if (!ALGORITHMS.contains(id)) {
            String why =
                    id.equals(RSA_MD5) ? "insecure algorithm MD5-RSA" : "algorithm unimplemented";
            throw new IOException("x509: cannot verify signature: " + why);
        }
        PublicKey key = PublicKeys.parse(request.getSubjectPublicKeyInfo().getEncoded());
        try {
            if (!Signatures.verify(algorithm, key, signed, request.getSignature())) {
                throw new IOException(wrongSignature(key));
            }
        } catch (GeneralSecurityException e) {
            throw new IOException(wrongSignature(key), e);
        }
    }

    private static String wrongSignature(PublicKey key) {
        return switch (key.getAlgorithm()) {
            case "RSA" -> "crypto/rsa: verification error";
            case "EC" -> "x509: ECDSA verification failure";
            default -> "x509: Ed25519 verification failure";
        };
    }
}
