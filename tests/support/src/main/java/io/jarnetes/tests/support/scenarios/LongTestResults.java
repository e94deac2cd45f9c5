package io.jarnetes.tests.support.scenarios;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Gives {@link Results} the end of each {@link LongTest}. This is a service of JUnit's launcher,
 * because an extension doesn't see every failure, such as that of a source of arguments.
 */
public final class LongTestResults implements TestExecutionListener {

    /** A method's invocations and dynamic tests have the same source as the method. */
    private static final Set<String> METHODS = Set.of("method", "test-template", "test-factory");

    private final Set<UniqueId> failed = ConcurrentHashMap.newKeySet();

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        UniqueId id = test.getUniqueIdObject();
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            failed.add(id);
        }
        longTestClass(test)
                .ifPresent(type ->
                        Results.record(
                                LongTests.title(type),
                                failed.stream().noneMatch(each -> each.hasPrefix(id))));
    }

    private static Optional<Class<?>> longTestClass(TestIdentifier test) {
        String kind = test.getUniqueIdObject().getLastSegment().getType();
        return switch (test.getSource().orElse(null)) {
            case ClassSource source
                    when source.getJavaClass().isAnnotationPresent(LongTest.class) ->
                    Optional.of(source.getJavaClass());
            case MethodSource source
                    when METHODS.contains(kind)
                            && source.getJavaMethod().isAnnotationPresent(LongTest.class) ->
                    Optional.of(source.getJavaClass());
            case null, default -> Optional.empty();
        };
    }
}
