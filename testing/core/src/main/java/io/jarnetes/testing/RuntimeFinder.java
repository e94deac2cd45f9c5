package io.jarnetes.testing;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;

/**
 * Finds the jar and a Java that can run it. The jar comes from the first of these that exists:
 *
 * <ol>
 *   <li>the system property {@code jarnetes.runtime}, then the environment variable {@code
 *       JARNETES_RUNTIME}: a jar, or the folder of an unpacked package;
 *   <li>the jar that was built in the clone of Jarnetes that contains the working directory;
 *   <li>the dependency {@code io.jarnetes:runtime};
 *   <li>the package whose {@code jarnetes} is on the PATH.
 * </ol>
 *
 * A package has its own Java. For a jar, {@link JavaFinder} finds one.
 */
final class RuntimeFinder {

    static final String PROPERTY = "jarnetes.runtime";
    static final String VARIABLE = "JARNETES_RUNTIME";

    private final Properties properties;
    private final Map<String, String> env;
    private final JavaFinder javas;
    private final BundledRuntime bundled;

    /**
     * @param properties the system properties
     * @param env the environment variables
     * @param root the root of the file system, below which the usual folders are searched
     * @param loader the class loader that has the dependencies
     */
    RuntimeFinder(Properties properties, Map<String, String> env, Path root, ClassLoader loader) {
        this.properties = properties;
        // Windows writes "Path", and ignores the case.
        this.env = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        this.env.putAll(env);
        this.javas = new JavaFinder(properties, this.env, root);
        this.bundled = new BundledRuntime(loader, properties, this.env);
    }

    static ServerRuntime find() {
        return new RuntimeFinder(
                        System.getProperties(),
                        System.getenv(),
                        Path.of("/"),
                        RuntimeFinder.class.getClassLoader())
                .runtime();
    }

    /**
     * @throws JarnetesException if there is none, or none at a place that a setting names
     */
    ServerRuntime runtime() {
        String named = properties.getProperty(PROPERTY, "");
        if (!named.isEmpty()) {
            return named("the system property " + PROPERTY, Path.of(named));
        }
        named = env.getOrDefault(VARIABLE, "");
        if (!named.isEmpty()) {
            return named("the environment variable " + VARIABLE, Path.of(named));
        }
        return built().map(this::ofJar)
                .or(() -> bundled.folder().flatMap(RuntimeFinder::packaged).map(this::runnable))
                .or(() -> bundled.jar().map(this::ofJar))
                .or(this::onPath)
                .orElseThrow(() ->
                        new JarnetesException(
                                """
                                no Jarnetes was found to run the tests with. Do one of these:
                                - unpack a package (`hack/package` in a clone of Jarnetes makes one) and set %s to its folder
                                - set %s to a jarnetes.jar, which needs Java %d
                                The system property %s does the same.\
                                """
                                        .formatted(
                                                VARIABLE, VARIABLE, JavaFinder.NEEDED, PROPERTY)));
    }

    /** The bundled Java doesn't run on every Linux, such as Alpine, where an installed one may. */
    private ServerRuntime runnable(ServerRuntime bundle) {
        try {
            return bundle.javaRuns() ? bundle : ofJar(bundle.jar());
        } catch (JarnetesException e) {
            Warnings.print(bundle.java() + " doesn't run on this machine, and " + e.getMessage());
            return bundle;
        }
    }

    private ServerRuntime named(String setting, Path path) {
        if (Files.isRegularFile(path)) {
            return ofJar(path.toAbsolutePath());
        }
        return packaged(path.toAbsolutePath())
                .orElseThrow(() ->
                        new JarnetesException(
                                "%s names %s, which is %s: it must name a jarnetes.jar or the folder of an unpacked package"
                                        .formatted(
                                                setting,
                                                path.toAbsolutePath(),
                                                Files.exists(path) ? "neither" : "missing")));
    }

    /** The jar and Java of an unpacked package. */
    private static Optional<ServerRuntime> packaged(Path folder) {
        Path jar = folder.resolve(BundledRuntime.JAR);
        return JavaFinder.program(folder.resolve("java"))
                .filter(java -> Files.isRegularFile(jar))
                .map(java -> new ServerRuntime(java, jar));
    }

    /** The jar built in the clone that contains the working directory. */
    private Optional<Path> built() {
        Path folder = Path.of(properties.getProperty("user.dir", "")).toAbsolutePath();
        for (Path at = folder; at != null; at = at.getParent()) {
            Path jar = at.resolve("launcher/target").resolve(BundledRuntime.JAR);
            if (Files.isRegularFile(jar) && Files.isDirectory(at.resolve("hack"))) {
                return Optional.of(jar);
            }
        }
        return Optional.empty();
    }

    private Optional<ServerRuntime> onPath() {
        return Folders.installedOnPath(env, "jarnetes").stream()
                .flatMap(home -> packaged(home).stream())
                .findFirst();
    }

    private ServerRuntime ofJar(Path jar) {
        return new ServerRuntime(javas.find(jar), jar);
    }
}
