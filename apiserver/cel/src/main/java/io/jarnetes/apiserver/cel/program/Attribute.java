package io.jarnetes.apiserver.cel.program;

import io.jarnetes.apiserver.cel.values.EvaluationException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A value and the path to a part of it, such as {@code self.spec.items[0]}. Each step of the path
 * costs one unit, and the attribute as a whole one more.
 */
final class Attribute implements Step {

    /**
     * The value at which an attribute begins. The root itself costs nothing, but computing its
     * value may.
     */
    @FunctionalInterface
    interface Root {
        /**
         * Finds the value.
         *
         * @throws EvaluationException for an error of the language
         */
        Object find(Frame frame) throws EvaluationException;
    }

    /**
     * One step of the path.
     *
     * @param optional whether the part may be missing, as in {@code a.?b} and {@code a[?0]}
     */
    record Part(Step key, boolean optional) {

        Object key(Frame frame) throws EvaluationException {
            frame.charge(1);
            Object found =
                    key instanceof Attribute attribute ? attribute.find(frame) : key.run(frame);
            return frame.visited(found);
        }
    }

    private final Root root;
    private final List<Part> parts;

    Attribute(Root root, List<Part> parts) {
        this.root = root;
        this.parts = List.copyOf(parts);
    }

    /**
     * The step itself if it is an attribute, otherwise an attribute that begins with the step's
     * result.
     */
    static Attribute of(Step step) {
        return step instanceof Attribute attribute
                ? attribute
                : new Attribute(step::run, List.of());
    }

    Attribute with(Part part) {
        List<Part> more = new ArrayList<>(parts);
        more.add(part);
        return new Attribute(root, more);
    }

    @Override
    public Object run(Frame frame) throws EvaluationException {
        Object found = find(frame);
        frame.charge(1);
        return found;
    }

    /** Finds the value without charging the unit for the attribute as a whole. */
    Object find(Frame frame) throws EvaluationException {
        Object value = valid(root.find(frame));
        boolean optional = false;
        if (!parts.isEmpty() && value instanceof Optional<?> maybe) {
            if (maybe.isEmpty()) {
                return maybe;
            }
            optional = true;
            value = valid(maybe.get());
        }
        for (Part part : parts) {
            Object key = part.key(frame);
            optional |= part.optional();
            Optional<Object> next = Selection.find(value, key);
            if (next.isEmpty()) {
                if (optional) {
                    return next;
                }
                throw Selection.missing(value, key);
            }
            value = valid(next.get());
        }
        return optional ? Optional.of(value) : value;
    }

    private static Object valid(Object value) throws EvaluationException {
        if (value instanceof EvaluationException invalid) {
            throw invalid;
        }
        return value;
    }

    /** Tests whether a field exists: {@code has(self.spec)}. */
    Step test(String field) {
        Part part = new Part(new Constant(field), false);
        return frame -> {
            Object value = find(frame);
            if (value instanceof Optional<?> maybe) {
                if (maybe.isEmpty()) {
                    return false;
                }
                value = maybe.get();
            }
            return Selection.find(value, part.key(frame)).isPresent();
        };
    }
}
