package io.jarnetes.apiserver.server.registry.generic;

import io.jarnetes.apiserver.server.registry.validation.NameRule;

/**
 * How strictly a kind's metadata is checked. Upstream decides that for each kind.
 *
 * @param prefix for the {@code generateName} of a new object
 * @param prefixInUpdates whether an update's {@code generateName} must follow that rule too
 * @param anyFinalizer whether a finalizer needs no domain
 */
public record MetadataRules(
        NameRule name, NameRule prefix, boolean prefixInUpdates, boolean anyFinalizer) {

    static final MetadataRules CUSTOM =
            new MetadataRules(NameRule.SUBDOMAIN, NameRule.SUBDOMAIN, false, true);
}
