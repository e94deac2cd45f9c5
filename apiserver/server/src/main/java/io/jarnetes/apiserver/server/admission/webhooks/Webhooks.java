package io.jarnetes.apiserver.server.admission.webhooks;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.schema.defaults.Defaulting;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Catalog;
import io.jarnetes.apiserver.server.admission.matching.RequestMatcher;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.registry.Served;
import io.jarnetes.apiserver.server.reviews.HookClients;
import io.jarnetes.base.log.Log;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;

/** The two plugins that call webhooks, and the configurations that they read. */
@Singleton
public final class Webhooks {

    private final Catalog<Webhook> mutating = new Catalog<>(Webhook::read);
    private final Catalog<Webhook> validating = new Catalog<>(Webhook::read);
    private final RequestMatcher matcher;
    private final Selected selected;
    private final TreeCodec codec;
    private final Defaulting defaulting;
    private final Log log;

    /**
     * @param authorizer for match conditions that ask for permissions
     * @param codec of everything that is served, custom resources included
     * @param defaulting the same
     */
    @Inject
    public Webhooks(
            RequestMatcher matcher,
            Authorizer authorizer,
            @Served TreeCodec codec,
            Defaulting defaulting,
            Log log) {
        this.matcher = matcher;
        this.selected = new Selected(matcher, authorizer);
        this.codec = codec;
        this.defaulting = defaulting;
        this.log = log;
    }

    /** Takes all MutatingWebhookConfigurations. */
    public Catalog<?> mutatingConfigurations() {
        return mutating;
    }

    /** Takes all ValidatingWebhookConfigurations. */
    public Catalog<?> validatingConfigurations() {
        return validating;
    }

    /**
     * MutatingAdmissionWebhook.
     *
     * @param clients with the credentials that are configured for this plugin
     * @param skipSimulated whether requests pass all webhooks whose pods are simulated
     */
    public AdmissionPlugin mutating(HookClients clients, boolean skipSimulated) {
        return new MutatingWebhooks(
                mutating,
                matcher,
                selected,
                new WebhookCall(clients, codec, skipSimulated),
                new PatchedObject(codec, defaulting),
                log);
    }

    /** ValidatingAdmissionWebhook. */
    public AdmissionPlugin validating(HookClients clients, boolean skipSimulated) {
        return new ValidatingWebhooks(
                validating, selected, new WebhookCall(clients, codec, skipSimulated), log);
    }

    List<Webhook> all(boolean mutates) {
        return (mutates ? mutating : validating).all();
    }

    /** The webhooks that may have to be called for a request. */
    static List<Webhook> current(Catalog<Webhook> configurations, AdmissionAttributes attributes) {
        if (RequestMatcher.isExempt(attributes)) {
            return List.of();
        }
        if (!configurations.awaitKnown()) {
            throw ApiException.forbidden(
                    new GroupResource(attributes.group(), attributes.resource()),
                    attributes.name(),
                    "not yet ready to handle request");
        }
        return configurations.all();
    }
}
