package io.jarnetes.base.tls;

import io.netty.handler.ssl.OpenSslCertificateException;
import io.netty.handler.ssl.SslProvider;
import io.netty.internal.tcnative.CertificateVerifier;
import java.net.Socket;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Makes BoringSSL send Go's alert for a refused certificate, instead of "internal error". Go's
 * clients always say "bad certificate"; its servers also tell an unknown authority and an expiry.
 */
final class GoAlerts extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager trust;

    private GoAlerts(X509ExtendedTrustManager trust) {
        this.trust = trust;
    }

    static TrustManager around(TrustManager trust, SslProvider provider) {
        return provider == SslProvider.OPENSSL && trust instanceof X509ExtendedTrustManager extended
                ? new GoAlerts(extended)
                : trust;
    }

    static int code(CertificateException refusal) {
        if (refusal instanceof Chains.UnknownAuthorityException) {
            return CertificateVerifier.X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY;
        }
        return refusal.getCause() instanceof CertPathValidatorException cause
                        && cause.getReason() == BasicReason.EXPIRED
                ? CertificateVerifier.X509_V_ERR_CERT_HAS_EXPIRED
                : CertificateVerifier.X509_V_ERR_CERT_REJECTED;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        try {
            trust.checkClientTrusted(chain, type, engine);
        } catch (CertificateException e) {
            throw new OpenSslCertificateException(e.getMessage(), e, code(e));
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        trust.checkClientTrusted(chain, type, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        trust.checkClientTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        try {
            trust.checkServerTrusted(chain, type, engine);
        } catch (CertificateException e) {
            throw new OpenSslCertificateException(
                    e.getMessage(), e, CertificateVerifier.X509_V_ERR_CERT_REJECTED);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        trust.checkServerTrusted(chain, type, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        trust.checkServerTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return trust.getAcceptedIssuers();
    }
}
