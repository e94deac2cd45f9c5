package io.jarnetes.tests.support.scenarios;

import io.jarnetes.tests.support.RunFile;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/** Records each scenario as soon as it ends, so that an interrupted run can be resumed. */
final class Results implements TestWatcher {

    @Override
    public void testSuccessful(ExtensionContext context) {
        RunFile.PASSED.add(context.getDisplayName());
    }

    @Override
    public void testFailed(ExtensionContext context, Throwable cause) {
        RunFile.SCENARIOS.add("failed\t" + context.getDisplayName());
    }
}
