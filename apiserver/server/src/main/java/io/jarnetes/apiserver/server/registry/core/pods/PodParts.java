package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.server.registry.validation.Field;

/** Rules of pods that other kinds use, too. */
public final class PodParts {

    private PodParts() {}

    public static void tolerations(Field tolerations) {
        SchedulingRules.tolerations(tolerations);
    }

    /** Checks requests and limits. */
    public static void resources(Field resources) {
        ResourceRules.validate(resources);
    }

    /** Checks the name of a resource that a container can request. Errors go to its amount. */
    public static void containerResource(String name, Field amount) {
        ResourceRules.name(name, amount);
    }

    /** The same for any resource. */
    public static void resource(String name, Field amount) {
        amount.invalid(name, ResourceRules.anyName(name));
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
