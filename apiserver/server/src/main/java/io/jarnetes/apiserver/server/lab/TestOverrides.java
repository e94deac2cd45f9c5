package io.jarnetes.apiserver.server.lab;

import io.jarnetes.apiserver.server.reviews.Redirects;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The tokens and webhook addresses that a test has set. They aren't in etcd, so a reset leaves them
 * alone, and {@code up} passes the same instance to each run of its API server. No request can
 * change them.
 */
public final class TestOverrides implements Redirects {

    /** Names a ServiceAccount or a Service. */
    public record Name(String namespace, String name) {
        @Override
        public String toString() {
            return namespace + "/" + name;
        }
    }

    private final Map<Name, String> tokens = new ConcurrentHashMap<>();
    private final Map<String, Name> accounts = new ConcurrentHashMap<>();
    private final Map<Name, Redirect> redirects = new ConcurrentHashMap<>();
    private volatile boolean restarted;

    /** Notes that a test restarts the API server, while clients keep sending requests. */
    public void noteRestart() {
        restarted = true;
    }

    public boolean isRestarted() {
        return restarted;
    }

    /** The token of a ServiceAccount, which is made at the first call and never expires. */
    public String token(Name account) {
        String token = tokens.computeIfAbsent(account, _ -> UUID.randomUUID().toString());
        accounts.put(token, account);
        return token;
    }

    @Nullable Name accountOf(String token) {
        return accounts.get(token);
    }

    public void redirect(Name service, Redirect to) {
        redirects.put(service, to);
    }

    public void endRedirect(Name service) {
        redirects.remove(service);
    }

    public boolean hasRedirects() {
        return !redirects.isEmpty();
    }

    @Override
    public @Nullable Redirect redirectOf(String namespace, String service) {
        return hasRedirects() ? redirects.get(new Name(namespace, service)) : null;
    }
}
