package io.jarnetes.base.tls.context;

import io.netty.handler.ssl.SslContext;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/**
 * A client's context that starts with BoringSSL, and changes to the JDK's engine for good once a
 * server has a certificate that BoringSSL refuses. Whoever dials reports failures to it and dials
 * again.
 */
public final class ClientContext extends TwoEngines {

    /**
     * How BoringSSL fails with such a server: it finds the key usage wrong, or the server (Go's, or
     * the JDK's) sends an alert because it has no certificate for the signatures that were offered.
     */
    private static final Pattern NARROW =
            Pattern.compile(
                    "KEY_USAGE_BIT_INCORRECT|ALERT_HANDSHAKE_FAILURE|ALERT_INTERNAL_ERROR"
                            + "|NO_COMMON_SIGNATURE_ALGORITHMS|WRONG_SIGNATURE_TYPE");

    private volatile boolean narrow;

    public ClientContext(SslContext fast, Supplier<SslContext> maker) {
        super(fast, maker);
    }

    @Override
    public SslContext current() {
        return narrow ? thorough() : fast();
    }

    /** Whether the next connection will use another engine because of this failure. */
    public boolean learnsFrom(Throwable failure) {
        if (narrow) {
            return false;
        }
        for (Throwable t = failure; t != null; t = t.getCause()) {
            if (t instanceof SSLException
                    && NARROW.matcher(String.valueOf(t.getMessage())).find()) {
                narrow = true;
                return true;
            }
        }
        return false;
    }
}
