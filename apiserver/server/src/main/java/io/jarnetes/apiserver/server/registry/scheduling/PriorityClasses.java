package io.jarnetes.apiserver.server.registry.scheduling;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** PriorityClasses. The highest values and the prefix {@code system-} are reserved. */
public final class PriorityClasses implements Strategy {

    public static final Declaration KIND =
            Declaration.of("scheduling.k8s.io", "priorityclasses")
                    .generation(Generation.FIXED)
                    .strategy(_ -> new PriorityClasses());

    private static final long HIGHEST_PRIORITY = 1_000_000_000;
    private static final Map<String, Long> SYSTEM_PRIORITIES =
            Map.of(
                    "system-node-critical",
                    2_000_001_000L,
                    "system-cluster-critical",
                    2_000_000_000L);

    private PriorityClasses() {}

    /** Why the class with this name can't be deleted; null if it can. */
    private static @Nullable String systemPriorityClass(String name) {
        return SYSTEM_PRIORITIES.containsKey(name)
                ? "this is a system priority class and cannot be deleted"
                : null;
    }

    @Override
    public void validate(Field object) {
        Field name = object.at("metadata").at("name");
        if (name.text().startsWith("system-")) {
            String wrong = systemPriority(name.text(), object);
            if (!wrong.isEmpty()) {
                name.forbidden(
                        "priority class names with 'system-' prefix are reserved for system use"
                                + " only. error: "
                                + wrong);
            }
        } else if (object.at("value").number() > HIGHEST_PRIORITY) {
            object.at("value")
                    .forbidden(
                            "maximum allowed value of a user defined priority is "
                                    + HIGHEST_PRIORITY);
        }
        if (object.at("preemptionPolicy").set()) {
            object.at("preemptionPolicy").nonEmptyOneOf(List.of("PreemptLowerPriority", "Never"));
        }
    }

    private static String systemPriority(String name, Field object) {
        Long value = SYSTEM_PRIORITIES.get(name);
        if (value == null) {
            return name + " is not a known system priority class";
        }
        if (object.at("value").number() != value) {
            return "value of " + name + " PriorityClass must be " + value;
        }
        return object.at("globalDefault").flag()
                ? "globalDefault of " + name + " PriorityClass must be false"
                : "";
    }

    @Override
    public void validateUpdate(Field object, ObjectNode old) {
        if (object.at("value").number() != old.path("value").asLong(0)) {
            object.at("value").forbidden("may not be changed in an update.");
        }
        object.at("preemptionPolicy").unchanged(old.path("preemptionPolicy"));
    }

    @Override
    public @Nullable String deleteRefusal(String name) {
        return systemPriorityClass(name);
    }
}
