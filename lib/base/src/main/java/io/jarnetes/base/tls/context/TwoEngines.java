package io.jarnetes.base.tls.context;

import io.netty.handler.ssl.SslContext;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A context with two engines for the same identity and the same rules.
 *
 * <p>BoringSSL starts and runs faster, but takes fewer certificates of the other side than Go does:
 * none on the curve P-521 or Ed25519, and none whose key usage lacks digitalSignature.
 * netty-tcnative has no setting for either. The JDK's engine takes them all. It is created when it
 * is first needed.
 */
public abstract class TwoEngines extends DelegatingContext {

    private final SslContext fast;
    private final Supplier<SslContext> maker;
    private @Nullable SslContext thorough;

    /**
     * @param fast BoringSSL's context
     * @param maker makes the JDK's
     */
    TwoEngines(SslContext fast, Supplier<SslContext> maker) {
        this.fast = fast;
        this.maker = maker;
    }

    SslContext fast() {
        return fast;
    }

    synchronized SslContext thorough() {
        SslContext made = thorough;
        if (made == null) {
            made = maker.get();
            thorough = made;
        }
        return made;
    }
}
