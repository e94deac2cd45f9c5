package io.jarnetes.apiserver.server.registry.generic;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;

/**
 * What a store needs to know about its resource.
 *
 * @param hub the version of its trees
 * @param hasStatus whether there is a status subresource
 */
public record ResourceInfo(
        GroupResource resource,
        GroupVersionKind hub,
        boolean namespaced,
        boolean hasStatus,
        KindTraits traits,
        FieldLabels fieldLabels) {

    ApiException invalid(String name, FieldErrors errors) {
        // Errors about Events name the core group, whatever group the request used.
        String group = hub.kind().equals("Event") ? "" : resource.group();
        return ApiException.invalid(group, hub.kind(), name, errors.all());
    }
}
