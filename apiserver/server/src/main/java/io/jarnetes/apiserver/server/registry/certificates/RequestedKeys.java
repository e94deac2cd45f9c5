package io.jarnetes.apiserver.server.registry.certificates;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.pki.SigningRequests;
import io.jarnetes.text.pem.PublicKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The key in the spec of a PodCertificateRequest, and the proof that the kubelet has its private
 * half. That is either a signed request (PKCS #10), or a bare key with a signature of the Pod's
 * UID.
 */
final class RequestedKeys {

    private static final int MAX_BYTES = 10 * 1024;
    private static final int MAX_EXPONENT_BITS = 31;
    private static final int SHA_256_BYTES = 32;
    private static final String STUB = "stubPKCS10Request";
    private static final String KEY = "pkixPublicKey";
    private static final String UNKNOWN_TYPE =
            "unknown public key type; supported types are Ed25519, ECDSA, and RSA";

    private RequestedKeys() {}

    static void validate(Field spec) {
        Field stub = spec.at(STUB);
        Field key = spec.at(KEY);
        Field proof = spec.at("proofOfPossession");
        if (key.empty() != proof.empty() || key.empty() == stub.empty()) {
            spec.invalidWithoutValue(
                    "exactly one of (stubPKCS10Request) or (pkixPublicKey, proofOfPossession) must be set");
            return;
        }
        for (Field each : List.of(stub, key, proof)) {
            if (bytes(each).length > MAX_BYTES) {
                each.tooLong(MAX_BYTES);
                return;
            }
        }
        PublicKey parsed = read(spec);
        if (parsed == null || !isAllowed(parsed, stub.empty() ? key : stub, stub.empty())) {
            return;
        }
        if (!stub.empty()) {
            selfSigned(stub);
        } else if (!isSigned(
                parsed, spec.at("podUID").text().getBytes(StandardCharsets.UTF_8), bytes(proof))) {
            proof.invalidWithoutValue("could not verify proof-of-possession signature");
        }
    }

    /** The requested key; null if it is malformed, which is then reported. */
    static @Nullable PublicKey read(Field spec) {
        Field stub = spec.at(STUB);
        try {
            return PublicKeys.parsePkix(
                    stub.empty()
                            ? bytes(spec.at(KEY))
                            : SigningRequests.unverifiedKey(bytes(stub)));
        } catch (IOException | IllegalArgumentException e) {
            if (stub.empty()) {
                spec.at(KEY).invalid("must be a valid PKIX-serialized public key");
            } else {
                stub.invalidWithoutValue("must be a valid PKCS#10 CSR");
            }
            return null;
        }
    }

    /** Reports a key of another type or size. Upstream's words differ for a bare key. */
    private static boolean isAllowed(PublicKey key, Field field, boolean bare) {
        switch (key) {
            case EdECPublicKey _ -> {
                return true;
            }
            case ECPublicKey ec -> {
                int bits = ec.getParams().getCurve().getField().getFieldSize();
                if (List.of(256, 384, 521).contains(bits)) {
                    return true;
                }
                field.invalid(
                        "curve P-" + bits,
                        "elliptic public keys must use curve "
                                + (bare ? "P256 or P384" : "P256, P384, or P521"));
            }
            case RSAPublicKey rsa -> {
                int bits = modulusBytes(rsa) * Byte.SIZE;
                if (bits == 3072 || bits == 4096) {
                    return true;
                }
                field.invalid(
                        bits + "-bit modulus", "RSA keys must have modulus size 3072 or 4096");
            }
            default -> {
                if (bare) {
                    field.invalid(UNKNOWN_TYPE);
                } else {
                    field.invalidWithoutValue(UNKNOWN_TYPE);
                }
            }
        }
        return false;
    }

    private static void selfSigned(Field stub) {
        try {
            SigningRequests.read(bytes(stub));
        } catch (IOException e) {
            stub.invalidWithoutValue("invalid signature");
        }
    }

    private static boolean isSigned(PublicKey key, byte[] message, byte[] signature) {
        if (!(key instanceof RSAPublicKey rsa)) {
            String algorithm = key instanceof ECPublicKey ? "SHA256withECDSA" : "Ed25519";
            return verifies(algorithm, null, key, message, signature);
        }
        // Go takes a salt of any length, but the JDK must be given one. Go signs with the longest.
        // Its limit on the exponent keeps the attempts cheap.
        return rsa.getPublicExponent().bitLength() <= MAX_EXPONENT_BITS
                && IntStream.iterate(
                                modulusBytes(rsa) - SHA_256_BYTES - 2,
                                salt -> salt >= 0,
                                salt -> salt - 1)
                        .mapToObj(salt ->
                                new PSSParameterSpec(
                                        "SHA-256", "MGF1", MGF1ParameterSpec.SHA256, salt, 1))
                        .anyMatch(pss -> verifies("RSASSA-PSS", pss, key, message, signature));
    }

    private static boolean verifies(
            String algorithm,
            @Nullable PSSParameterSpec pss,
            PublicKey key,
            byte[] message,
            byte[] signature) {
        try {
            Signature verifier = Signature.getInstance(algorithm);
            if (pss != null) {
                verifier.setParameter(pss);
            }
            verifier.initVerify(key);
            verifier.update(message);
            return verifier.verify(signature);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static int modulusBytes(RSAPublicKey key) {
        return Math.ceilDiv(key.getModulus().bitLength(), Byte.SIZE);
    }

    private static byte[] bytes(Field base64) {
        return Base64.getDecoder().decode(base64.text());
    }
}
