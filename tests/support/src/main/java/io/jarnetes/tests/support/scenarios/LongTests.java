package io.jarnetes.tests.support.scenarios;

import io.jarnetes.tests.support.Sample;
import io.jarnetes.tests.support.scenarios.Scenarios.Reason;
import java.util.Objects;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips a {@link LongTest} unless {@link Scenarios} chooses it. */
final class LongTests implements ExecutionCondition {

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (context.getElement().filter(it -> it.isAnnotationPresent(LongTest.class)).isEmpty()) {
            return ConditionEvaluationResult.enabled("its class was chosen");
        }
        Class<?> test = context.getRequiredTestClass();
        // Somebody who asks for a suite, a module or a test gets all of its long tests.
        String seed = Boolean.getBoolean("scenarios.wholeTier") ? Sample.seed() : Sample.ALL;
        Reason reason =
                Objects.requireNonNull(
                        Scenarios.ofThisRun(seed)
                                .longTests(feature(test))
                                .get(test.getSimpleName()));
        Scenarios.report(title(test), reason);
        return reason.runs()
                ? ConditionEvaluationResult.enabled(reason.name())
                : ConditionEvaluationResult.disabled(reason.name());
    }

    static String title(Class<?> test) {
        return Scenarios.title(feature(test).name(), test.getSimpleName());
    }

    private static Feature feature(Class<?> test) {
        return Feature.all().stream()
                .filter(each -> each.longTests().contains(test.getSimpleName()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("features.txt lacks " + test));
    }
}
