package io.jarnetes.apiserver.cel;

import com.google.common.base.Suppliers;
import java.util.HashSet;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Tells the expressions that a write adds to an object from those that are stored already. As in
 * upstream, a new expression must also compile in the oldest compatible release, so that a rollback
 * is safe. A stored one may use all libraries, and only has to be one that we can evaluate.
 */
public final class NewExpressions {

    private static final Set<String> FIELDS =
            Set.of("rule", "expression", "messageExpression", "valueExpression");

    private record Write(int minor, Supplier<Set<String>> stored) {}

    private static final ScopedValue<Write> CURRENT = ScopedValue.newInstance();

    private NewExpressions() {}

    /**
     * Runs the validation of an object, during which {@link Expressions} apply the limit.
     *
     * @param minor of the Kubernetes version whose libraries are allowed
     * @param old null for a new object
     */
    public static void limit(int minor, @Nullable JsonNode old, Runnable validation) {
        Write write = new Write(minor, Suppliers.memoize(() -> expressionsOf(old)));
        ScopedValue.where(CURRENT, write).run(validation);
    }

    /** The minor version whose libraries a new expression may use; empty for a stored one. */
    static OptionalInt minorFor(String text) {
        return CURRENT.isBound() && !CURRENT.get().stored().get().contains(text.strip())
                ? OptionalInt.of(CURRENT.get().minor())
                : OptionalInt.empty();
    }

    private static Set<String> expressionsOf(@Nullable JsonNode object) {
        Set<String> found = new HashSet<>();
        if (object != null) {
            collect(object, found);
        }
        return found;
    }

    private static void collect(JsonNode tree, Set<String> found) {
        for (String field : FIELDS) {
            if (tree.path(field).isString()) {
                found.add(tree.path(field).asString().strip());
            }
        }
        tree.forEach(child -> collect(child, found));
    }
}
