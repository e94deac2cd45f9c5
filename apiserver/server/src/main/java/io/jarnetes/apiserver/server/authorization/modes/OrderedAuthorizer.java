package io.jarnetes.apiserver.server.authorization.modes;

import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.authorization.Decision;
import io.jarnetes.apiserver.server.authorization.NamedAuthorizer;
import io.jarnetes.apiserver.server.authorization.PrivilegedGroups;
import io.jarnetes.apiserver.server.authorization.Rules;
import io.jarnetes.apiserver.server.authorization.UnionAuthorizer;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * The authorizers that are configured now, in their order, after {@code system:masters}. Webhooks
 * come and go with the configuration; the others are made once.
 */
public final class OrderedAuthorizer implements Authorizer, AutoCloseable {

    private final Supplier<AuthorizerFile> file;
    private final Map<String, Authorizer> lasting;
    private final Metrics metrics;
    private final Log log;
    private volatile Current current;

    private record Current(
            AuthorizerFile file, Authorizer union, List<WebhookAuthorizer> webhooks) {}

    /**
     * @param file the current configuration
     * @param lasting all authorizers of the first configuration except webhooks, by type
     * @throws IOException when a webhook's file can't be read
     */
    public OrderedAuthorizer(
            Supplier<AuthorizerFile> file,
            Map<String, Authorizer> lasting,
            Metrics metrics,
            Log log)
            throws IOException {
        this.file = file;
        this.lasting = Map.copyOf(lasting);
        this.metrics = metrics;
        this.log = log;
        this.current = of(file.get());
    }

    private Current of(AuthorizerFile now) throws IOException {
        List<Authorizer> parts = new ArrayList<>();
        List<WebhookAuthorizer> webhooks = new ArrayList<>();
        parts.add(new PrivilegedGroups());
        for (AuthorizerFile.Entry each : now.authorizers()) {
            AuthorizerFile.Webhook webhook = each.webhook();
            if (webhook == null) {
                Authorizer authorizer =
                        Objects.requireNonNull(lasting.get(each.type()), each.type());
                parts.add(new NamedAuthorizer(each.name(), authorizer));
            } else {
                WebhookAuthorizer authorizer =
                        new WebhookAuthorizer(each.name(), webhook, metrics, log);
                webhooks.add(authorizer);
                parts.add(new NamedAuthorizer(each.name(), authorizer));
            }
        }
        return new Current(now, new UnionAuthorizer(parts), webhooks);
    }

    private Authorizer union() {
        if (current.file != file.get()) {
            synchronized (this) {
                // Read again, or a thread that has waited here would bring an older file back.
                AuthorizerFile now = file.get();
                if (current.file != now) {
                    replace(now);
                }
            }
        }
        return current.union;
    }

    private void replace(AuthorizerFile now) {
        Current old = current;
        try {
            current = of(now);
            old.webhooks.forEach(WebhookAuthorizer::close);
        } catch (IOException | IllegalArgumentException e) {
            log.error(
                    "can't use the new authorization configuration, keeping the old one",
                    "err",
                    String.valueOf(e.getMessage()));
            current = new Current(now, old.union, old.webhooks);
        }
    }

    @Override
    public Decision authorize(Attributes attributes) {
        return union().authorize(attributes);
    }

    @Override
    public Rules rulesFor(UserInfo user, String namespace) {
        return union().rulesFor(user, namespace);
    }

    @Override
    public void close() {
        current.webhooks.forEach(WebhookAuthorizer::close);
    }
}
