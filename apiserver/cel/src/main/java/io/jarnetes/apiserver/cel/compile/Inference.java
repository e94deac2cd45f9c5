package io.jarnetes.apiserver.cel.compile;

import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.TypeParamType;
import dev.cel.common.types.TypeType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the types that type variables stand for, such as the element of {@code []}, by unification.
 * For one expression and one thread.
 *
 * <p>A type can double with each macro, as in {@code .map(a, {a: a})}. So every visit to a part of
 * a type counts against a limit that grows with the length of the expression.
 */
final class Inference {

    /** The limit is reached. */
    static final class TooComplex extends RuntimeException {
        private static final long serialVersionUID = 1;

        private TooComplex() {
            super("expression is too complex to check its types", null, false, false);
        }
    }

    private static final int BASE_STEPS = 100_000;
    private static final int STEPS_PER_CHARACTER = 100;

    /** A new type takes memory, so it counts more than a visit. */
    private static final int STEPS_PER_NEW_TYPE = 10;

    private static final int MAX_LEVELS = 1_000;

    private final Map<String, CelType> bound = new HashMap<>();

    /** What the variables were bound to before the current attempt changed them. */
    private Map<String, @Nullable CelType> before = new HashMap<>();

    private long stepsLeft;
    private int variables;

    Inference(int characters) {
        stepsLeft = BASE_STEPS + (long) STEPS_PER_CHARACTER * characters;
    }

    CelType newVariable() {
        return TypeParamType.create("_var" + variables++);
    }

    /**
     * A part of a signature with new variables for its type parameters.
     *
     * @param fresh the variables of the signature's other parts, by parameter; added to
     */
    CelType instance(CelType type, Map<String, CelType> fresh) {
        if (isVariable(type)) {
            return fresh.computeIfAbsent(type.name(), _ -> newVariable());
        }
        return TypeNames.parts(type).isEmpty()
                ? type
                : with(type, TypeNames.parts(type).stream().map(p -> instance(p, fresh)).toList());
    }

    boolean unify(CelType one, CelType other) {
        return unify(List.of(one), List.of(other));
    }

    /** Binds variables so that each pair of types fits. If one can't, nothing is bound. */
    boolean unify(List<CelType> ones, List<CelType> others) {
        before = new HashMap<>();
        if (fit(ones, others, 0)) {
            return true;
        }
        before.forEach((name, type) -> bound.compute(name, (_, _) -> type));
        return false;
    }

    private boolean fit(List<CelType> ones, List<CelType> others, int level) {
        boolean fit = ones.size() == others.size();
        for (int i = 0; fit && i < ones.size(); i++) {
            fit = fits(ones.get(i), others.get(i), level + 1);
        }
        return fit;
    }

    private boolean fits(CelType one, CelType other, int level) {
        step(level);
        if (isVariable(other)) {
            return bind(other, one, level)
                    || (!bound.containsKey(other.name())
                            && isVariable(one)
                            && bind(one, other, level));
        }
        if (isVariable(one)) {
            return bind(one, other, level);
        }
        if (isAny(one) || isAny(other)) {
            return true;
        }
        if (one.kind() == CelKind.NULL_TYPE || other.kind() == CelKind.NULL_TYPE) {
            return isNullable(one) && isNullable(other);
        }
        // All types are comparable as values, so type(int) fits type(string).
        return alike(one, other)
                && (one.kind() == CelKind.TYPE
                        || fit(TypeNames.parts(one), TypeNames.parts(other), level));
    }

    private boolean bind(CelType variable, CelType type, int level) {
        CelType known = bound.get(variable.name());
        if (same(variable, type, level) || (known != null && same(known, type, level))) {
            return true;
        }
        if (known != null && !fits(type, known, level + 1)) {
            return false;
        }
        CelType wider = known == null ? type : wider(type, known);
        if (occurs(variable, wider, level)) {
            return known != null;
        }
        CelType replaced = bound.put(variable.name(), wider);
        if (!before.containsKey(variable.name())) {
            before.put(variable.name(), replaced);
        }
        return true;
    }

    private boolean occurs(CelType variable, CelType type, int level) {
        step(level);
        if (isVariable(type)) {
            CelType known = bound.get(type.name());
            return alike(variable, type) || (known != null && occurs(variable, known, level + 1));
        }
        for (CelType part : TypeNames.parts(type)) {
            if (occurs(variable, part, level + 1)) {
                return true;
            }
        }
        return false;
    }

    /** The less specific of two types that fit. */
    CelType wider(CelType one, CelType other) {
        return covers(one, other, 0) ? one : other;
    }

    private boolean covers(CelType one, CelType other, int level) {
        step(level);
        if (one.kind() == CelKind.DYN || isVariable(one)) {
            return true;
        }
        boolean covers = alike(one, other);
        List<CelType> parts = one.kind() == CelKind.TYPE ? List.of() : TypeNames.parts(one);
        for (int i = 0; covers && i < parts.size(); i++) {
            covers = covers(parts.get(i), TypeNames.parts(other).get(i), level + 1);
        }
        return covers;
    }

    boolean same(CelType one, CelType other) {
        return same(one, other, 0);
    }

    private boolean same(CelType one, CelType other, int level) {
        step(level);
        boolean same = alike(one, other);
        List<CelType> parts = TypeNames.parts(one);
        for (int i = 0; same && i < parts.size(); i++) {
            same = same(parts.get(i), TypeNames.parts(other).get(i), level + 1);
        }
        return same;
    }

    /** The type with all that is known so far. */
    CelType known(CelType type) {
        return resolved(type, false, 0);
    }

    /** The same, with {@code dyn} for the variables that are still free. */
    CelType settled(CelType type) {
        return resolved(type, true, 0);
    }

    @SuppressWarnings("ReferenceEquality") // A part without variables is shared, not copied.
    private CelType resolved(CelType type, boolean settled, int level) {
        step(level);
        if (isVariable(type)) {
            CelType known = bound.get(type.name());
            if (known == null) {
                return settled ? SimpleType.DYN : type;
            }
            return resolved(known, settled, level + 1);
        }
        List<CelType> parts = new ArrayList<>();
        boolean changed = false;
        for (CelType part : TypeNames.parts(type)) {
            parts.add(resolved(part, settled, level + 1));
            changed |= parts.getLast() != part;
        }
        if (!changed) {
            return type;
        }
        stepsLeft -= STEPS_PER_NEW_TYPE;
        return with(type, parts);
    }

    private void step(int level) {
        if (--stepsLeft < 0 || level > MAX_LEVELS) {
            throw new TooComplex();
        }
    }

    private static CelType with(CelType type, List<CelType> parts) {
        return switch (type.kind()) {
            case LIST -> ListType.create(parts.getFirst());
            case MAP -> MapType.create(parts.getFirst(), parts.getLast());
            case TYPE -> TypeType.create(parts.getFirst());
            default -> OptionalType.create(parts.getFirst());
        };
    }

    /** Whether they are equal but for their parts. */
    private static boolean alike(CelType one, CelType other) {
        return one.kind() == other.kind() && one.name().equals(other.name());
    }

    static boolean isVariable(CelType type) {
        return type.kind() == CelKind.TYPE_PARAM;
    }

    /** An erroneous part fits everywhere, so that one mistake is reported once. */
    static boolean isAny(CelType type) {
        return type.kind() == CelKind.DYN || type.kind() == CelKind.ERROR;
    }

    private static boolean isNullable(CelType type) {
        return switch (type.kind()) {
            case NULL_TYPE, OPAQUE, STRUCT, TIMESTAMP, DURATION -> true;
            default -> false;
        };
    }
}
