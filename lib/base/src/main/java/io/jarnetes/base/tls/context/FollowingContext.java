package io.jarnetes.base.tls.context;

import io.netty.handler.ssl.SslContext;
import java.util.function.Supplier;

/** Lets callers keep one context for all their connections although its files may change. */
public final class FollowingContext extends DelegatingContext {

    private final Supplier<SslContext> contexts;

    public FollowingContext(Supplier<SslContext> contexts) {
        this.contexts = contexts;
    }

    @Override
    public SslContext current() {
        return contexts.get();
    }
}
