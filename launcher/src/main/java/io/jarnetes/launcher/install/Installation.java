package io.jarnetes.launcher.install;

import io.jarnetes.launcher.text.CommandName;
import io.jarnetes.launcher.text.ShellSyntax;
import io.jarnetes.os.Platform;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The files that launchers run.
 *
 * @param home {@code DIR/jarnetes-lib/DIGEST}, where DIR has the launchers
 */
public record Installation(Path home) {

    /** The system property by which a launcher says that it has started this process. */
    public static final String PROPERTY = "jarnetes.installed";

    public static final String LIB = "jarnetes-lib";
    static final String JAR = "jarnetes.jar";
    static final String CACHE = "jarnetes.aot";

    /** The installation whose jar this process runs. */
    public static Installation current() {
        Path jar = Path.of(System.getProperty("java.class.path")).toAbsolutePath();
        return new Installation(jar.resolve("..").normalize());
    }

    public Path folder() {
        return home.resolve("../..").normalize();
    }

    public Path jar() {
        return home.resolve(JAR);
    }

    public Path cache() {
        return home.resolve(CACHE);
    }

    /** The environment, with the name by which the user can call {@code jarnetes}. */
    public Map<String, String> named(Map<String, String> env) {
        String extension = Scripts.extension(Platform.current().scriptShell());
        Path launcher = folder().resolve("jarnetes" + extension);
        Map<String, String> named = new HashMap<>(env);
        named.put(
                CommandName.VARIABLE,
                isOnPath() ? "jarnetes" : ShellSyntax.current().run(launcher));
        return named;
    }

    public boolean isOnPath() {
        String path = System.getenv("PATH");
        return path != null && Stream.of(path.split(File.pathSeparator)).anyMatch(this::isFolder);
    }

    private boolean isFolder(String entry) {
        try {
            return Files.isSameFile(Path.of(entry), folder());
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }
}
