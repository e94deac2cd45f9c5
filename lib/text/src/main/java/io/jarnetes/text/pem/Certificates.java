package io.jarnetes.text.pem;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.security.NoSuchProviderException;
import java.security.Provider;
import java.security.Security;
import java.security.cert.CRL;
import java.security.cert.CRLException;
import java.security.cert.CertPath;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateFactorySpi;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses the certificates that Go accepts, for us and for the TLS engines.
 *
 * <p>The engines take their parser from the JVM's providers, which a program that embeds us uses
 * too. So whatever the JDK can parse stays the JDK's object, and only the rest becomes a {@link
 * LenientCertificate}.
 */
public final class Certificates {
    private static final String TYPE = "X.509";
    private static final String PROVIDER = "JarnetesX509";
    private static final byte SEQUENCE = 0x30;
    private static final byte INDEFINITE_LENGTH = (byte) 0x80;

    private Certificates() {}

    /** One certificate in DER. */
    public static X509Certificate parse(byte[] der) throws CertificateException {
        // The JDK would search other bytes for PEM, by rules of its own. Some of its versions also
        // overflow the stack on nested values of indefinite length, which DER doesn't allow.
        if (der.length < 2 || der[0] != SEQUENCE || der[1] == INDEFINITE_LENGTH) {
            throw new CertificateParsingException("x509: malformed certificate");
        }
        return (X509Certificate)
                new Factory().engineGenerateCertificate(new ByteArrayInputStream(der));
    }

    /** Makes this JVM's TLS engines use this parser. Further calls change nothing. */
    public static void useInHandshakes() {
        Security.insertProviderAt(new FactoryProvider(), 1);
    }

    private static final class FactoryProvider extends Provider {
        private static final long serialVersionUID = 1;

        FactoryProvider() {
            super(PROVIDER, "1", "The certificates that Go accepts");
            putService(
                    new Service(this, "CertificateFactory", TYPE, PROVIDER, null, null) {
                        @Override
                        public Object newInstance(@Nullable Object parameter) {
                            return new Factory();
                        }
                    });
        }
    }

    /** Only the first method differs from the JDK's factory. */
    private static final class Factory extends CertificateFactorySpi {
        private final CertificateFactory jdk;

        Factory() {
            try {
                jdk = CertificateFactory.getInstance(TYPE, "SUN");
            } catch (CertificateException | NoSuchProviderException e) {
                throw new IllegalStateException("this Java can't read certificates", e);
            }
        }

        @Override
        public Certificate engineGenerateCertificate(InputStream in) throws CertificateException {
            // The engines pass the bytes of one certificate. Other streams can't be read twice.
            if (!(in instanceof ByteArrayInputStream bytes)) {
                return jdk.generateCertificate(in);
            }
            bytes.mark(0);
            try {
                return jdk.generateCertificate(bytes);
            } catch (CertificateException e) {
                bytes.reset();
                return LenientCertificate.parse(bytes.readAllBytes());
            }
        }

        @Override
        public Collection<? extends Certificate> engineGenerateCertificates(InputStream in)
                throws CertificateException {
            return jdk.generateCertificates(in);
        }

        @Override
        public CRL engineGenerateCRL(InputStream in) throws CRLException {
            return jdk.generateCRL(in);
        }

        @Override
        public Collection<? extends CRL> engineGenerateCRLs(InputStream in) throws CRLException {
            return jdk.generateCRLs(in);
        }

        @Override
        public CertPath engineGenerateCertPath(InputStream in) throws CertificateException {
            return jdk.generateCertPath(in);
        }

        @Override
        public CertPath engineGenerateCertPath(InputStream in, String encoding)
                throws CertificateException {
            return jdk.generateCertPath(in, encoding);
        }

        @Override
        public CertPath engineGenerateCertPath(List<? extends Certificate> certificates)
                throws CertificateException {
            return jdk.generateCertPath(certificates);
        }

        @Override
        public Iterator<String> engineGetCertPathEncodings() {
            return jdk.getCertPathEncodings();
        }
    }
}
