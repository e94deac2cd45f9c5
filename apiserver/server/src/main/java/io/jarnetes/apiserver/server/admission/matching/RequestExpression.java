package io.jarnetes.apiserver.server.admission.matching;

import io.jarnetes.apiserver.cel.Budget;
import io.jarnetes.apiserver.cel.Expression;
import io.jarnetes.apiserver.cel.ExpressionException;
import io.jarnetes.apiserver.cel.ExpressionException.Kind;
import io.jarnetes.apiserver.cel.Expressions;
import io.jarnetes.apiserver.cel.program.Variables;
import io.jarnetes.apiserver.cel.types.DeclaredType;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An expression about requests, with the reason why it can't be evaluated if it has errors. */
public final class RequestExpression {

    private final String text;
    private final @Nullable Expression compiled;
    private final @Nullable ExpressionException error;

    private RequestExpression(
            String text, @Nullable Expression compiled, @Nullable ExpressionException error) {
        this.text = text;
        this.compiled = compiled;
        this.error = error;
    }

    /**
     * Compiles an expression; errors are reported when it is evaluated.
     *
     * @param types the types that its result may have; empty for anything
     */
    public static RequestExpression compile(Expressions language, String text, List<String> types) {
        try {
            Expression compiled = language.compile(text);
            String mismatch = mismatch(compiled.typeName(), types);
            return mismatch.isEmpty()
                    ? new RequestExpression(text, compiled, null)
                    : new RequestExpression(
                            text, null, new ExpressionException(Kind.COMPILATION, mismatch));
        } catch (ExpressionException e) {
            return new RequestExpression(text, null, e);
        }
    }

    /** Upstream's message for a type that isn't wanted; empty if it is. */
    public static String mismatch(String type, List<String> wanted) {
        if (wanted.isEmpty() || wanted.contains(type)) {
            return "";
        }
        return wanted.size() == 1
                ? "must evaluate to " + wanted.getFirst() + " but got " + type
                : "must evaluate to one of [" + String.join(" ", wanted) + "] but got " + type;
    }

    public String text() {
        return text;
    }

    /** Why it can't be compiled; empty if it can. */
    public String error() {
        return error == null ? "" : error.getMessage();
    }

    /**
     * Reports why it can't be compiled, if so.
     *
     * @param shown the value of the field
     */
    public void report(String field, String shown, FieldErrors errors) {
        if (error != null) {
            errors.add(error.at(field, shown));
        }
    }

    /** The type of its result, for a variable that holds it. */
    public DeclaredType type() {
        return compiled == null ? DeclaredType.DYN : compiled.type();
    }

    /**
     * Evaluates it.
     *
     * @throws ExpressionException with upstream's text; its kind says whether others may still be
     *     evaluated
     */
    public Object evaluate(Variables variables, Budget budget) throws ExpressionException {
        try {
            return value(variables, budget);
        } catch (ExpressionException e) {
            if (e.kind() == Kind.BUDGET) {
                throw e;
            }
            if (e.kind() == Kind.COMPILATION) {
                throw new ExpressionException(e.kind(), "compilation error: " + e.getMessage());
            }
            throw new ExpressionException(
                    e.kind(), "expression '" + text + "' resulted in error: " + e.getMessage());
        }
    }

    /**
     * The same, but the message of a failure is only its reason, without the expression.
     *
     * @throws ExpressionException when it has errors or fails
     */
    public Object value(Variables variables, Budget budget) throws ExpressionException {
        if (compiled == null) {
            throw new ExpressionException(Kind.COMPILATION, error());
        }
        return compiled.evaluate(variables, budget);
    }
}
