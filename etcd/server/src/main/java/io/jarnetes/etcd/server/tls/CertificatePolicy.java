package io.jarnetes.etcd.server.tls;

import io.jarnetes.base.tls.Subjects;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.etcd.server.config.EtcdConfig.Admission;
import io.jarnetes.text.SavedText;
import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Socket;
import java.nio.file.Path;
import java.security.cert.CRLException;
import java.security.cert.CertificateException;
import java.security.cert.X509CRL;
import java.security.cert.X509CRLEntry;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Decides which holders of valid certificates may connect, by allowed names and revoked serial
 * numbers. Like in upstream, the revocation list is read again for each connection.
 */
public final class CertificatePolicy extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager chains;
    private final Admission admission;
    private final boolean revocation;

    private CertificatePolicy(
            X509ExtendedTrustManager chains, Admission admission, boolean revocation) {
        this.chains = chains;
        this.admission = admission;
        this.revocation = revocation;
    }

    /**
     * Checks clients that connect to this member.
     *
     * @param chains verifies the certificate chain
     */
    public static X509ExtendedTrustManager ofClients(
            X509ExtendedTrustManager chains, Admission admission) {
        return new CertificatePolicy(chains, admission, true);
    }

    /** Checks servers that this member connects to. Like upstream, checks only their names. */
    public static X509ExtendedTrustManager ofServers(
            X509ExtendedTrustManager chains, Admission admission) {
        return new CertificatePolicy(chains, admission, false);
    }

    private void admit(X509Certificate[] chain) throws CertificateException {
        X509Certificate leaf = chain[0];
        boolean named =
                !admission.hostNames().isEmpty()
                        ? admission.hostNames().stream().anyMatch(h -> Tls.names(leaf, h))
                        : admission.commonNames().isEmpty()
                                || admission.commonNames().contains(Subjects.commonName(leaf));
        if (!named) {
            throw new RefusedCertificateException(leaf, "client certificate authentication failed");
        }
        Path list = admission.revoked();
        if (revocation && list != null) {
            Set<BigInteger> revoked = revoked(list, leaf);
            for (X509Certificate certificate : chain) {
                BigInteger serial = certificate.getSerialNumber();
                if (revoked.contains(serial)) {
                    throw new RefusedCertificateException(
                            leaf,
                            "transport: certificate serial " + serial.toString(16) + " revoked");
                }
            }
        }
    }

    /** The serial numbers in a revocation list. */
    public static Set<BigInteger> revoked(Path list)
            throws IOException, CRLException, CertificateException {
        X509CRL crl = Pem.revocations(SavedText.bytes(list));
        Set<BigInteger> serials = new HashSet<>();
        if (crl.getRevokedCertificates() != null) {
            for (X509CRLEntry entry : crl.getRevokedCertificates()) {
                serials.add(entry.getSerialNumber());
            }
        }
        return serials;
    }

    private static Set<BigInteger> revoked(Path list, X509Certificate leaf)
            throws RefusedCertificateException {
        try {
            return revoked(list);
        } catch (IOException | CRLException | CertificateException e) {
            throw new RefusedCertificateException(
                    leaf, "the revocation list " + list + " can't be read: " + e.getMessage());
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        chains.checkClientTrusted(chain, type, engine);
        admit(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        chains.checkServerTrusted(chain, type, engine);
        admit(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        chains.checkClientTrusted(chain, type);
        admit(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        chains.checkServerTrusted(chain, type);
        admit(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        chains.checkClientTrusted(chain, type, socket);
        admit(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        chains.checkServerTrusted(chain, type, socket);
        admit(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return chains.getAcceptedIssuers();
    }
}
