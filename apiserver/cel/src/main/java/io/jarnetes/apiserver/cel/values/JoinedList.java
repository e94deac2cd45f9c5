package io.jarnetes.apiserver.cel.values;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;

/**
 * Two lists joined without a copy. Expressions pay almost nothing for joining, so its time and
 * memory must not grow with the lists' length.
 */
public final class JoinedList extends AbstractList<Object> implements RandomAccess {

    private static final int FEW = 16;

    private final List<?> first;
    private final List<?> second;
    private final int size;

    private JoinedList(List<?> first, List<?> second) {
        this.first = first;
        this.second = second;
        this.size = Math.addExact(first.size(), second.size());
    }

    /**
     * Joins two lists.
     *
     * @throws EvaluationException when there would be more than 2^31 elements
     */
    public static List<Object> of(List<?> left, List<?> right) throws EvaluationException {
        if (right.size() <= FEW && (left.isEmpty() || left instanceof Growing)) {
            // Macros build their result like this, by appending one element at a time.
            return Growing.append(left, right);
        }
        try {
            return new JoinedList(left, right);
        } catch (ArithmeticException e) {
            throw new EvaluationException("list is too long");
        }
    }

    @Override
    public Object get(int index) {
        int before = first.size();
        return index < before ? first.get(index) : second.get(index - before);
    }

    @Override
    public int size() {
        return size;
    }

    /**
     * The first elements of an array that longer lists may share and extend, like slices in Go.
     * Elements that a list contains never change.
     */
    private static final class Growing extends AbstractList<Object> implements RandomAccess {

        private final ArrayList<Object> shared;
        private final int size;

        private Growing(ArrayList<Object> shared) {
            this.shared = shared;
            this.size = shared.size();
        }

        static List<Object> append(List<?> left, List<?> right) {
            boolean last = left instanceof Growing list && list.size == list.shared.size();
            ArrayList<Object> shared = last ? ((Growing) left).shared : new ArrayList<>(left);
            shared.addAll(right);
            return new Growing(shared);
        }

        @Override
        public Object get(int index) {
            return shared.get(java.util.Objects.checkIndex(index, size));
        }

        @Override
        public int size() {
            return size;
        }
    }
}
