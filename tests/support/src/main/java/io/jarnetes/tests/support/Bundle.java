package io.jarnetes.tests.support;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The jar with its Java runtime and start-up caches, as the packages have them. {@code hack/test}
 * trains them once for all suites, and names the folder in {@code JARNETES_RUNTIME}. A program
 * starts from there with a fraction of the work that it needs from the tests' class path.
 */
public record Bundle(Path folder) {

    /** Empty if the tests run without {@code hack/test}, as in an IDE. */
    public static Optional<Bundle> find() {
        return Optional.ofNullable(System.getenv("JARNETES_RUNTIME"))
                .map(folder -> new Bundle(Path.of(folder)));
    }

    /** For tests that can't do without it. */
    public static Bundle need() {
        return find().orElseThrow(() -> new IllegalStateException("run this test with hack/test"));
    }

    public Path jar() {
        return folder.resolve("jarnetes.jar");
    }
}
