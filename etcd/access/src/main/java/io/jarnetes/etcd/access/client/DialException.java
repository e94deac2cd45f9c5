package io.jarnetes.etcd.access.client;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLException;

/** A member can't be reached; the message is the same as Go's. */
final class DialException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DialException(String message) {
        super(message, null, false, false);
    }

    DialException(String message, IOException cause) {
        super(message, cause, false, false);
    }

    boolean timedOut() {
        return isCausedBy(SocketTimeoutException.class);
    }

    /** Whether one side has refused the other's TLS, which waiting doesn't cure. */
    boolean isAboutTls() {
        return isCausedBy(SSLException.class) || isCausedBy(CertificateException.class);
    }

    private boolean isCausedBy(Class<? extends Exception> type) {
        for (Throwable cause = getCause(); cause != null; cause = cause.getCause()) {
            if (type.isInstance(cause)) {
                return true;
            }
        }
        return false;
    }
}
