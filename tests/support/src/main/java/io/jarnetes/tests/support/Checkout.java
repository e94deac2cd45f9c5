package io.jarnetes.tests.support;

import java.nio.file.Files;
import java.nio.file.Path;

/** The working copy in which the tests run. Maven and IDEs start them in a module's folder. */
public final class Checkout {

    private Checkout() {}

    /** The folder of the root POM, as an absolute path. */
    public static Path root() {
        Path start = Path.of("").toAbsolutePath();
        for (Path folder = start; folder != null; folder = folder.getParent()) {
            if (Files.isDirectory(folder.resolve(".mvn"))) {
                return folder;
            }
        }
        throw new IllegalStateException("tests must run inside the checkout, but run in " + start);
    }

    /**
     * @param relative such as {@code docs/labs}
     */
    public static Path path(String relative) {
        return root().resolve(relative);
    }
}
