package io.jarnetes.apiserver.cel.compile;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelReference;
import io.jarnetes.apiserver.cel.types.DeclaredType;

/** An expression that has no errors. */
public final class Checked {

    private final CelAbstractSyntaxTree tree;

    Checked(CelAbstractSyntaxTree tree) {
        this.tree = tree;
    }

    public CelAbstractSyntaxTree tree() {
        return tree;
    }

    /** The type of its result, as messages name it: {@code bool}, {@code list(string)}. */
    public String typeName() {
        return TypeNames.full(tree.getResultType());
    }

    /** The type of its result, for a variable that holds it. */
    public DeclaredType type() {
        return TypeNames.declared(tree.getResultType());
    }

    /** Whether it uses a variable. */
    public boolean uses(String variable) {
        return tree.getReferenceMap().values().stream()
                .map(CelReference::name)
                .anyMatch(variable::equals);
    }

    /**
     * Its highest possible cost.
     *
     * @param root the type of {@code self} and {@code oldSelf}, with the sizes that they can have
     */
    public long maxCost(DeclaredType root) {
        return CostEstimate.max(tree, root);
    }
}
