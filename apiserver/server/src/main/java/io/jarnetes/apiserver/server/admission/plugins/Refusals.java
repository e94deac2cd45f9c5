package io.jarnetes.apiserver.server.admission.plugins;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.kubemodel.Trees;

/** The errors with which plugins refuse requests. */
public final class Refusals {

    private Refusals() {}

    public static GroupResource resource(AdmissionAttributes attributes) {
        return new GroupResource(attributes.group(), attributes.resource());
    }

    /** {@code pods "x" is forbidden: why}. */
    public static ApiException forbidden(AdmissionAttributes attributes, String why) {
        return ApiException.forbidden(resource(attributes), name(attributes), why);
    }

    /** The name as messages show it; for a name that is yet to be generated, its prefix. */
    public static String name(AdmissionAttributes attributes) {
        if (!attributes.name().isEmpty()) {
            return attributes.name();
        }
        String name = Trees.name(attributes.object());
        if (!name.isEmpty()) {
            return name;
        }
        String prefix = Trees.text(attributes.object(), "metadata", "generateName");
        return prefix.isEmpty() ? "Unknown" : prefix;
    }
}
