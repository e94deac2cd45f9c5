package io.jarnetes.challenges.setup;

import java.io.IOException;

/** One validated step of a set-up. It has taken effect when it returns. */
@FunctionalInterface
interface Step {
    void run(SetupRun run) throws IOException;
}
