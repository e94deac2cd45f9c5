package io.jarnetes.apiserver.cel.program;

import io.jarnetes.apiserver.cel.values.EvaluationException;
import java.util.Optional;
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
    private final @Nullable String fault;

    Program(Step root, int slots, @Nullable String fault) {
        this.root = root;
        this.slots = slots;
        this.fault = fault;
    }

    /** The error of the first constant part that can only fail, such as {@code uint(-1)}. */
    public Optional<String> fault() {
        return Optional.ofNullable(fault);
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
