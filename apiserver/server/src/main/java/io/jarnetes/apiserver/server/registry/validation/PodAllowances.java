package io.jarnetes.apiserver.server.registry.validation;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.JsonNode;

/**
 * Mistakes that an update may make anywhere in a Pod or a template, if the stored one has something
 * similar in any place.
 */
public final class PodAllowances {
    private PodAllowances() {}

    public static boolean excuse(FieldError error, JsonNode old) {
        if (error.detail().endsWith("`capabilities.Add` CAP_SYS_ADMIN")) {
            return old.findValues("securityContext").stream()
                    .anyMatch(context ->
                            !Trees.flag(context, "allowPrivilegeEscalation")
                                    && Trees.texts(context.at("/capabilities/add"))
                                            .contains("CAP_SYS_ADMIN"));
        }
        return error.field().endsWith("].image.reference")
                && old.findValues("image").stream()
                        .anyMatch(image ->
                                image.isObject() && Trees.text(image, "reference").isEmpty());
    }
}
