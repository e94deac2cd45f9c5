package io.jarnetes.base.tls;

import io.jarnetes.text.Digests;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * The user whom a client certificate names in Kubernetes: CN is the name, and each O a group.
 *
 * @param name empty if it names nobody
 * @param uid empty for none
 * @param extra tells which certificate was used
 */
public record CertificateUser(
        String name, String uid, List<String> groups, Map<String, List<String>> extra) {

    /** The key in {@code extra} that tells which certificate or token was used. */
    public static final String CREDENTIAL_ID = "authentication.kubernetes.io/credential-id";

    /**
     * Reads a certificate that has been verified.
     *
     * @throws CertificateException if its UID is empty or ambiguous
     */
    public static CertificateUser of(X509Certificate leaf) throws CertificateException {
        List<String> uids = Subjects.uids(leaf);
        if (uids.size() > 1) {
            throw new CertificateException(
                    "expected 1 UID, but found multiple: [" + String.join(" ", uids) + "]");
        }
        if (uids.contains("")) {
            throw new CertificateException("UID cannot be an empty string");
        }
        String fingerprint = HexFormat.of().formatHex(Digests.sha256().digest(leaf.getEncoded()));
        return new CertificateUser(
                Subjects.commonName(leaf),
                uids.isEmpty() ? "" : uids.getFirst(),
                Subjects.organizations(leaf),
                Map.of(CREDENTIAL_ID, List.of("X509SHA256=" + fingerprint)));
    }
}
