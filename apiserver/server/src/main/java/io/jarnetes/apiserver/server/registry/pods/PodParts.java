package io.jarnetes.apiserver.server.registry.pods;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.validation.Field;
import tools.jackson.databind.JsonNode;

/** Rules of pods that other kinds use, too. */
public final class PodParts {

    private PodParts() {}

    public static void tolerations(Field tolerations) {
        tolerations(tolerations.value(), tolerations.path(), tolerations.errors());
    }

    public static void resources(Field resources) {
        resources(resources.value(), resources.path(), resources.errors());
    }

    public static void containerResource(String name, Field amount) {
        containerResource(name, amount.path(), amount.errors());
    }

    public static void resource(String name, Field amount) {
        resource(name, amount.path(), amount.errors());
    }

    public static void tolerations(JsonNode tolerations, String path, FieldErrors errors) {
        SchedulingRules.tolerations(tolerations, path, errors);
    }

    /** Checks requests and limits. */
    public static void resources(JsonNode resources, String path, FieldErrors errors) {
        ResourceRules.validate(resources, path, errors);
    }

    /** Checks the name of a resource that a container can request. */
    public static void containerResource(String name, String path, FieldErrors errors) {
        ResourceRules.name(name, path, errors);
    }

    /** Checks the name of any resource. */
    public static void resource(String name, String path, FieldErrors errors) {
        ResourceRules.anyName(name, path, errors);
    }

    /** Whether limits of this resource may exceed the requests. */
    public static boolean mayBeOvercommitted(String resource) {
        return ResourceRules.overcommits(resource);
    }

    /** Checks the amount of a resource. */
    public static void amount(String resource, Field amount) {
        ResourceRules.amount(resource, amount);
    }

    /** Whether a resource is a number of objects, such as {@code pods}. */
    public static boolean isCount(String resource) {
        return ResourceRules.COUNTS.contains(resource);
    }

    /** Whether a name is valid for a resource of a device. */
    public static boolean isExtended(String resource) {
        return ResourceRules.isExtended(resource);
    }
}
