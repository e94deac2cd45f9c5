package io.jarnetes.apiserver.server.cel.program;

import io.jarnetes.apiserver.server.cel.values.EvaluationException;
import org.jspecify.annotations.Nullable;

/** An expression that can be run. */
public final class Program {

    /**
     * The result of a run.
     *
     * @param value null if there was an error
     * @param error null if there was none
     * @param cost also counts if there was an error
     */
    public record Result(@Nullable Object value, @Nullable EvaluationException error, long cost) {}

    private final Step root;
    private final int slots;

    Program(Step root, int slots) {
        this.root = root;
        this.slots = slots;
    }

    /**
     * Runs the program.
     *
     * @param limit the highest allowed cost
     */
    public Result run(Variables variables, long limit) {
        Frame frame = new Frame(variables, slots, limit);
        try {
            Object value = frame.visited(root.run(frame));
            return new Result(value, null, frame.cost());
        } catch (EvaluationException e) {
            return new Result(null, e, frame.cost());
        }
    }
}
