package io.jarnetes.tests.support.scenarios;

import io.jarnetes.tests.support.Sample;
import java.util.Locale;

/**
 * Prints the long tests that a run of the whole second tier chooses, with their reasons. {@code
 * hack/test} starts this without JUnit on the class path.
 */
final class Preview {

    private Preview() {}

    static void main() {
        Scenarios run = Scenarios.ofThisRun(Sample.seed());
        for (Feature feature : Feature.all()) {
            if (feature.longTests().isEmpty()) {
                continue;
            }
            run.longTests(feature)
                    .forEach((test, reason) -> {
                        if (reason.runs()) {
                            String why = reason.name().toLowerCase(Locale.ROOT);
                            IO.println("  %-8s %s: %s".formatted(why, feature.name(), test));
                        }
                    });
        }
    }
}
