package io.jarnetes.testing;

import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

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
 * A package has its own Java. A jar runs with the first of these that is new enough: the system
 * property {@code jarnetes.java.home}, the environment variables {@code JARNETES_JAVA_HOME} and
 * {@code JAVA_HOME}, the Java of the tests, the usual folders.
 */
final class RuntimeFinder {

    static final String PROPERTY = "jarnetes.runtime";
    static final String VARIABLE = "JARNETES_RUNTIME";
    static final String JAVA_PROPERTY = "jarnetes.java.home";
    static final String JAVA_VARIABLE = "JARNETES_JAVA_HOME";

    private static final int JAVA_NEEDED = 25;
    private static final String JAR = "jarnetes.jar";

    private final Properties properties;
    private final Map<String, String> env;
    private final Path root;
    private final BundledRuntime bundled;

    /**
     * @param properties the system properties
     * @param env the environment variables
     * @param root the root of the file system, below which the usual folders are searched
     * @param loader the class loader that has the dependencies
     */
    RuntimeFinder(Properties properties, Map<String, String> env, Path root, ClassLoader loader) {
        this.properties = properties;
        this.env = Map.copyOf(env);
        this.root = root;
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
                .or(() -> bundled.folder().flatMap(RuntimeFinder::packaged))
                .or(this::onPath)
                .orElseThrow(() ->
                        new JarnetesException(
                                """
                                no Jarnetes was found to run the tests with. Do one of these:
                                - unpack a package (`hack/package` in a clone of Jarnetes makes one) and set %s to its folder
                                - set %s to a jarnetes.jar, which needs Java %d
                                The system property %s does the same.\
                                """
                                        .formatted(VARIABLE, VARIABLE, JAVA_NEEDED, PROPERTY)));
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
                                                path,
                                                Files.exists(path) ? "neither" : "missing")));
    }

    /** The jar and Java of an unpacked package. */
    private static Optional<ServerRuntime> packaged(Path folder) {
        Path jar = folder.resolve(JAR);
        return program(folder.resolve("java"))
                .filter(java -> Files.isRegularFile(jar))
                .map(java -> new ServerRuntime(java, jar));
    }

    /** The jar built in the clone that contains the working directory. */
    private Optional<Path> built() {
        Path folder = Path.of(properties.getProperty("user.dir", "")).toAbsolutePath();
        for (Path at = folder; at != null; at = at.getParent()) {
            Path jar = at.resolve("launcher/target").resolve(JAR);
            if (Files.isRegularFile(jar) && Files.isDirectory(at.resolve("hack"))) {
                return Optional.of(jar);
            }
        }
        return Optional.empty();
    }

    private Optional<ServerRuntime> onPath() {
        for (String folder : env.getOrDefault("PATH", "").split(File.pathSeparator)) {
            Path launcher = Path.of(folder.isEmpty() ? "." : folder, "jarnetes");
            if (Files.isRegularFile(launcher)) {
                try {
                    // bin/jarnetes, or a link to it
                    Path bin = launcher.toRealPath().getParent();
                    Path home = bin == null ? null : bin.getParent();
                    Optional<ServerRuntime> found =
                            home == null ? Optional.empty() : packaged(home);
                    if (found.isPresent()) {
                        return found;
                    }
                } catch (IOException e) {
                    // The tests can't use a package that they can't read, so it counts as missing.
                }
            }
        }
        return Optional.empty();
    }

    private ServerRuntime ofJar(Path jar) {
        String setting = properties.getProperty(JAVA_PROPERTY, "");
        String name = JAVA_PROPERTY;
        if (setting.isEmpty()) {
            setting = env.getOrDefault(JAVA_VARIABLE, "");
            name = JAVA_VARIABLE;
        }
        if (!setting.isEmpty()) {
            Optional<Path> java = newEnough(Path.of(setting));
            if (java.isEmpty()) {
                throw new JarnetesException(
                        "%s is set to %s, where there is no Java %d or newer"
                                .formatted(name, setting, JAVA_NEEDED));
            }
            return new ServerRuntime(java.get(), jar);
        }
        for (Path home : javaHomes()) {
            Optional<Path> java = newEnough(home);
            if (java.isPresent()) {
                return new ServerRuntime(java.get(), jar);
            }
        }
        throw new JarnetesException(
                "%s needs Java %d or newer, and none was found: install one and set %s to its folder; the tests can keep their own Java"
                        .formatted(jar, JAVA_NEEDED, JAVA_VARIABLE));
    }

    private List<Path> javaHomes() {
        List<Path> homes = new ArrayList<>();
        for (String home :
                new String[] {env.get("JAVA_HOME"), properties.getProperty("java.home")}) {
            if (home != null && !home.isEmpty()) {
                homes.add(Path.of(home));
            }
        }
        homes.addAll(below(root.resolve("usr/lib/jvm")));
        homes.addAll(below(root.resolve("opt/java")));
        homes.addAll(below(root.resolve("opt")));
        String user = properties.getProperty("user.home", "");
        if (!user.isEmpty()) {
            homes.addAll(below(Path.of(user, ".sdkman/candidates/java")));
        }
        below(root.resolve("Library/Java/JavaVirtualMachines"))
                .forEach(jdk -> homes.add(jdk.resolve("Contents/Home")));
        return homes;
    }

    private static List<Path> below(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** The program {@code java} of a folder, if its version is new enough. */
    private static Optional<Path> newEnough(Path home) {
        return feature(home) >= JAVA_NEEDED ? program(home) : Optional.empty();
    }

    private static Optional<Path> program(Path home) {
        for (String name : List.of("java", "java.exe")) {
            Path java = home.resolve("bin").resolve(name);
            if (Files.isRegularFile(java)) {
                return Optional.of(java);
            }
        }
        return Optional.empty();
    }

    /** The first number of a Java's version; 0 if there is none. */
    private static int feature(Path home) {
        Properties release = new Properties();
        try {
            release.load(new StringReader(Files.readString(home.resolve("release"))));
        } catch (IOException | IllegalArgumentException e) {
            return 0;
        }
        String version = release.getProperty("JAVA_VERSION", "").replace("\"", "");
        String number = version.replaceAll("[^0-9].*$", "");
        return number.isEmpty() ? 0 : Integer.parseInt(number);
    }
}
