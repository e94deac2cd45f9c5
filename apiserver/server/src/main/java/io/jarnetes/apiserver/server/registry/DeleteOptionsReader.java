package io.jarnetes.apiserver.server.registry;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.server.registry.DeleteOptions.Propagation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Reads {@code metav1.DeleteOptions} from a tree; errors are upstream's. */
public final class DeleteOptionsReader {

    /** The option that asks to delete a value that can't be read. */
    public static final String UNSAFE = "ignoreStoreReadErrorWithClusterBreakingPotential";

    private DeleteOptionsReader() {}

    /**
     * @throws ApiException 422 for invalid options
     */
    public static DeleteOptions read(JsonNode tree) {
        JsonNode grace = tree.path("gracePeriodSeconds");
        JsonNode orphan = tree.path("orphanDependents");
        String policy = tree.path("propagationPolicy").asString("");
        List<FieldError> errors = new ArrayList<>();
        if (!policy.isEmpty() && orphan.isBoolean()) {
            errors.add(
                    FieldError.invalid(
                            "propagationPolicy",
                            policy,
                            "orphanDependents and deletionPropagation cannot be both set"));
        }
        Propagation propagation = propagation(policy);
        if (!policy.isEmpty() && propagation == null) {
            errors.add(
                    FieldError.notSupported(
                            "propagationPolicy",
                            policy,
                            List.of("Foreground", "Background", "Orphan", "nil")));
        }
        List<String> dryRun = new ArrayList<>();
        tree.path("dryRun").forEach(each -> dryRun.add(each.asString("")));
        checkDryRun(dryRun, errors);
        for (String other :
                List.of(
                        "propagationPolicy",
                        "orphanDependents",
                        "gracePeriodSeconds",
                        "preconditions")) {
            if (tree.path(UNSAFE).asBoolean(false) && tree.hasNonNull(other)) {
                errors.add(
                        FieldError.invalid(UNSAFE, true, "cannot be set together with ." + other));
            }
        }
        if (!errors.isEmpty()) {
            throw ApiException.invalid("meta.k8s.io", "DeleteOptions", "", errors);
        }
        JsonNode preconditions = tree.path("preconditions");
        return new DeleteOptions(
                grace.isNumber() ? Long.valueOf(grace.asLong()) : null,
                propagation,
                textOrNull(preconditions.path("uid")),
                textOrNull(preconditions.path("resourceVersion")),
                orphan.isBoolean() ? Boolean.valueOf(orphan.asBoolean()) : null);
    }

    /** Checks {@code dryRun}, which all writes have, and whose only valid value is {@code All}. */
    public static void checkDryRun(List<String> wanted, List<FieldError> errors) {
        if (!wanted.stream().allMatch("All"::equals)) {
            errors.add(FieldError.notSupported("dryRun", FieldError.shown(wanted), List.of("All")));
        }
    }

    private static @Nullable Propagation propagation(String policy) {
        for (Propagation each : Propagation.values()) {
            if (each.wire().equals(policy)) {
                return each;
            }
        }
        return null;
    }

    private static @Nullable String textOrNull(JsonNode node) {
        return node.isString() ? node.asString() : null;
    }
}
