package io.jarnetes.tests.support.scenarios;

import io.jarnetes.tests.support.RunFile;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/** Records each scenario as soon as it ends, so that an interrupted run can be resumed. */
final class Results implements TestWatcher {

    @Override
    public void testSuccessful(ExtensionContext context) {
        record(context.getDisplayName(), true);
    }

    @Override
    public void testFailed(ExtensionContext context, Throwable cause) {
        record(context.getDisplayName(), false);
    }

    static void record(String title, boolean passed) {
        if (passed) {
            RunFile.PASSED.add(title);
        } else {
            RunFile.SCENARIOS.add("failed\t" + title);
        }
    }
}
