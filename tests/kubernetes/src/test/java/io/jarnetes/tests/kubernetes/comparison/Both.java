package io.jarnetes.tests.kubernetes.comparison;

import java.util.function.Function;
import java.util.function.Predicate;

/** One result from each of the two servers. */
record Both<T>(T upstream, T ours) {

    <R> Both<R> map(Function<T, R> view) {
        return new Both<>(view.apply(upstream), view.apply(ours));
    }

    boolean all(Predicate<T> condition) {
        return condition.test(upstream) && condition.test(ours);
    }

    boolean same() {
        return upstream.equals(ours);
    }
}
