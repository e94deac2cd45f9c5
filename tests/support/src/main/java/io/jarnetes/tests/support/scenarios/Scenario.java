package io.jarnetes.tests.support.scenarios;

import java.util.function.Predicate;

/**
 * One case of a {@link ScenarioTest}.
 *
 * @param name unique within its feature; {@code hack/test --case} searches it
 * @param argument of the test method
 * @param changed whether the files that define this case are among the changes
 */
public record Scenario<T>(String name, T argument, Predicate<Changes> changed) {

    /** A case that a file or folder defines, whose path begins at the top of the checkout. */
    public static <T> Scenario<T> in(String path, String name, T argument) {
        return new Scenario<>(name, argument, changes -> changes.touch(path));
    }

    /** A case that is written in Java. */
    public static <T> Scenario<T> in(Class<?> test, String name, T argument) {
        return new Scenario<>(name, argument, changes -> changes.touch(test));
    }
}
