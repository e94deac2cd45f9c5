package io.jarnetes.apiserver.server.cel;

import io.jarnetes.apiserver.server.cel.functions.Functions;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Limits the libraries of the expressions that a write adds to an object. As in upstream, a new
 * expression must also compile in the oldest compatible release, so that a rollback is safe. An
 * expression that is stored already may use all libraries.
 */
public final class NewExpressions {

    private static final Set<String> FIELDS =
            Set.of("rule", "expression", "messageExpression", "valueExpression");

    private record Write(int minor, @Nullable JsonNode old) {}

    private static final ScopedValue<Write> CURRENT = ScopedValue.newInstance();

    private NewExpressions() {}

    /**
     * Runs the validation of an object, during which {@link Expressions} apply the limit.
     *
     * @param minor of the Kubernetes version whose libraries are allowed
     * @param old null for a new object
     */
    public static void limit(int minor, @Nullable JsonNode old, Runnable validation) {
        if (minor >= Functions.ALL_SINCE) {
            validation.run();
        } else {
            ScopedValue.where(CURRENT, new Write(minor, old)).run(validation);
        }
    }

    /** The minor version whose libraries an expression may use. */
    static int minorFor(String text) {
        if (!CURRENT.isBound()) {
            return Functions.ALL_SINCE;
        }
        JsonNode old = CURRENT.get().old();
        return old != null && contains(old, text.strip())
                ? Functions.ALL_SINCE
                : CURRENT.get().minor();
    }

    private static boolean contains(JsonNode tree, String text) {
        for (String field : FIELDS) {
            if (tree.path(field).isString() && tree.path(field).asString().strip().equals(text)) {
                return true;
            }
        }
        for (JsonNode child : tree) {
            if (contains(child, text)) {
                return true;
            }
        }
        return false;
    }
}
