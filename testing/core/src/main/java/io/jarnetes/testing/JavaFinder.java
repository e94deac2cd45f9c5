package io.jarnetes.testing;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * Finds the first Java that can run the jar: the system property {@code jarnetes.java.home}, the
 * environment variables {@code JARNETES_JAVA_HOME} and {@code JAVA_HOME}, the Java of the tests,
 * and then the oldest one in the usual folders, among the downloads of {@code hack/run} or on the
 * PATH. {@code hack/lib/java} has the same list.
 *
 * @param root the root of the file system, below which the usual folders are searched
 */
record JavaFinder(Properties properties, Map<String, String> env, Path root) {

    static final int NEEDED = 25;

    private static final String PROPERTY = "jarnetes.java.home";
    private static final String VARIABLE = "JARNETES_JAVA_HOME";
    private static final String MAC_FOLDER = "Library/Java/JavaVirtualMachines";
    private static final List<String> FOLDERS =
            List.of(
                    "usr/lib/jvm",
                    "usr/lib64/jvm",
                    "opt/java",
                    "opt",
                    MAC_FOLDER,
                    "opt/homebrew/opt",
                    "usr/local/opt",
                    "home/linuxbrew/.linuxbrew/opt");
    private static final List<String> USER_FOLDERS =
            List.of(".sdkman/candidates/java", ".jdks", MAC_FOLDER);

    /** Where an installation has its home: directly, in a bundle of macOS, or as in Homebrew. */
    private static final List<String> LAYOUTS =
            List.of("", "Contents/Home", "libexec", "libexec/openjdk.jdk/Contents/Home");

    /**
     * The program {@code java}.
     *
     * @throws JarnetesException if there is none, or none at the place that a setting names
     */
    Path find(Path jar) {
        String name = properties.getProperty(PROPERTY, "").isEmpty() ? VARIABLE : PROPERTY;
        String setting =
                name.equals(PROPERTY) ? properties.getProperty(name) : env.getOrDefault(name, "");
        if (!setting.isEmpty()) {
            return newEnough(Path.of(setting))
                    .orElseThrow(() ->
                            new JarnetesException(
                                    "%s is set to %s, where there is no Java %d or newer"
                                            .formatted(name, setting, NEEDED)));
        }
        Stream<Path> chosen =
                Stream.of(variable("JAVA_HOME"), property("java.home")).flatMap(Optional::stream);
        // The programs are tuned for the oldest Java that can run them.
        return suitableHomes(chosen)
                .findFirst()
                .or(() ->
                        suitableHomes(installations().stream())
                                .min(Comparator.comparingInt(JavaFinder::feature)))
                .flatMap(JavaFinder::program)
                .orElseThrow(() ->
                        new JarnetesException(
                                "%s needs Java %d or newer, and none was found: install one and set %s to its folder; the tests can keep their own Java"
                                        .formatted(jar, NEEDED, VARIABLE)));
    }

    private static Stream<Path> suitableHomes(Stream<Path> installations) {
        return installations
                .flatMap(installation -> LAYOUTS.stream().map(installation::resolve))
                .filter(home -> newEnough(home).isPresent());
    }

    private List<Path> installations() {
        List<Path> folders = new ArrayList<>(FOLDERS.stream().map(root::resolve).toList());
        property("user.home")
                .ifPresent(home -> USER_FOLDERS.forEach(each -> folders.add(home.resolve(each))));
        variable("SDKMAN_DIR").ifPresent(sdkman -> folders.add(sdkman.resolve("candidates/java")));
        // Each vendor has a folder there.
        variable("ProgramFiles").map(Folders::below).ifPresent(folders::addAll);
        variable("XDG_CACHE_HOME")
                .filter(Path::isAbsolute)
                .or(() -> property("user.home").map(home -> home.resolve(".cache")))
                .ifPresent(caches -> folders.add(caches.resolve("jarnetes/toolchain")));

        List<Path> found = new ArrayList<>();
        folders.forEach(folder -> found.addAll(Folders.below(folder)));
        found.addAll(Folders.installedOnPath(env, "java"));
        return found;
    }

    private Optional<Path> property(String name) {
        return folder(properties.getProperty(name, ""));
    }

    private Optional<Path> variable(String name) {
        return folder(env.getOrDefault(name, ""));
    }

    private static Optional<Path> folder(String setting) {
        return setting.isEmpty()
                ? Optional.empty()
                : Optional.of(Path.of(setting.replace("\"", "")));
    }

    private static Optional<Path> newEnough(Path home) {
        return program(home).filter(java -> feature(home) >= NEEDED);
    }

    /** The program {@code java} of a folder. */
    static Optional<Path> program(Path home) {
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
