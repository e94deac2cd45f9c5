package io.jarnetes.apiserver.cel.program;

import io.jarnetes.apiserver.cel.functions.Functions.Function;
import io.jarnetes.apiserver.cel.values.EvaluationException;
import io.jarnetes.apiserver.cel.values.Null;
import java.util.List;

/**
 * Calls a function.
 *
 * @param overload the one that the compiler chose; empty if it depends on the values
 */
record FunctionCall(Function function, String overload, List<Step> arguments) implements Step {

    @Override
    public Object run(Frame frame) throws EvaluationException {
        Object[] values = new Object[arguments.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = arguments.get(i).run(frame);
        }
        frame.work(CallWork.before(function.name(), values));
        boolean after = CallCost.needsResult(function.name());
        if (!after) {
            // Charge before the call: some functions take quadratic time for long lists.
            frame.charge(CallCost.of(function.name(), overload, values, Null.NULL));
        }
        Object result = function.call(values);
        if (after) {
            frame.charge(CallCost.of(function.name(), overload, values, result));
        }
        frame.work(CallWork.after(function.name(), result));
        return result;
    }
}
