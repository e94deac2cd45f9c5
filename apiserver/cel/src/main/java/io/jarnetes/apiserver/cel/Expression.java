package io.jarnetes.apiserver.cel;

import io.jarnetes.apiserver.cel.program.Program;
import io.jarnetes.apiserver.cel.program.Variables;
import io.jarnetes.apiserver.cel.types.DeclaredType;
import io.jarnetes.apiserver.cel.values.CostLimitException;
import io.jarnetes.apiserver.cel.values.EvaluationException;
import java.util.Objects;

/** A compiled expression; safe for all threads. */
public final class Expression {

    private final Program program;
    private final DeclaredType type;
    private final String typeName;

    Expression(Program program, DeclaredType type, String typeName) {
        this.program = program;
        this.type = type;
        this.typeName = typeName;
    }

    /** The type of its result, for a variable that holds it. */
    public DeclaredType type() {
        return type;
    }

    /** The type of its result, as messages name it. */
    public String typeName() {
        return typeName;
    }

    /**
     * Evaluates it.
     *
     * @param variables values as {@code cel.values} describes them
     * @param budget which pays for it, even if it fails
     * @throws ExpressionException when it fails, as for a missing field
     */
    public Object evaluate(Variables variables, Budget budget) throws ExpressionException {
        Program.Result result = program.run(variables, Budget.CALL);
        if (!budget.spend(result.cost()) || budget.exceeded()) {
            throw new ExpressionException(
                    ExpressionException.Kind.BUDGET,
                    "validation failed due to running out of cost budget, no further validation"
                            + " rules will be run");
        }
        EvaluationException error = result.error();
        if (error != null) {
            throw new ExpressionException(
                    switch (error) {
                        case CostLimitException _ -> ExpressionException.Kind.CALL_LIMIT;
                        case EvaluationException.NoSuchOverload _ ->
                                ExpressionException.Kind.NO_OVERLOAD;
                        default -> ExpressionException.Kind.EVALUATION;
                    },
                    error.getMessage());
        }
        return Objects.requireNonNull(result.value());
    }
}
