package io.jarnetes.text.regexp;

import java.util.List;
import java.util.function.IntPredicate;

/**
 * A part of a parsed expression, with the figures on which there are limits.
 *
 * @param size an upper bound for its instructions
 * @param height the levels of terms, including this one
 * @param copies the largest product of the counts of nested repetitions
 */
record Term(Shape shape, long size, int height, int copies, boolean matchesEmpty) {
    static final int UNLIMITED = -1;

    sealed interface Shape {}

    record OneOf(IntPredicate characters) implements Shape {}

    record At(Anchor anchor) implements Shape {}

    record Sequence(List<Term> parts) implements Shape {}

    record Choice(List<Term> alternatives) implements Shape {}

    record Repeat(Term body, int min, int max, boolean greedy) implements Shape {}

    static Term oneOf(IntPredicate characters) {
        return new Term(new OneOf(characters), 1, 1, 1, false);
    }

    static Term at(Anchor anchor) {
        return new Term(new At(anchor), 1, 1, 1, true);
    }

    static Term sequence(List<Term> parts) {
        return around(new Sequence(parts), parts, 0, parts.stream().allMatch(Term::matchesEmpty));
    }

    static Term choice(List<Term> parts) {
        boolean matchesEmpty = parts.stream().anyMatch(Term::matchesEmpty);
        return around(new Choice(parts), parts, 2 * parts.size(), matchesEmpty);
    }

    private static Term around(Shape shape, List<Term> parts, int ownSize, boolean matchesEmpty) {
        if (parts.size() == 1) {
            return parts.getFirst();
        }
        long size = ownSize;
        int height = 0;
        int copies = 1;
        for (Term part : parts) {
            size += part.size;
            height = Math.max(height, part.height);
            copies = Math.max(copies, part.copies);
        }
        return new Term(shape, Math.max(1, size), height + 1, copies, matchesEmpty);
    }

    /** A capturing group only counts as a level. */
    Term captured() {
        return new Term(shape, size, height + 1, copies, matchesEmpty);
    }

    Term repeated(int min, int max, boolean greedy) {
        int count = max == UNLIMITED ? Math.max(1, min) : max;
        int forks = max == UNLIMITED ? 2 : max - min;
        return new Term(
                new Repeat(this, min, max, greedy),
                Math.max(1, count * size + forks),
                height + 1,
                Math.max(1, count * copies),
                matchesEmpty || min == 0);
    }
}
