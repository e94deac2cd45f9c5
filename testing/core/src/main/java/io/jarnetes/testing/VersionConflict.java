package io.jarnetes.testing;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells a project that its class path mixes versions, as happens if it has its own versions of the
 * libraries that {@code io.jarnetes:testing} brings. Many mixes work, so most are reported only
 * when they have failed.
 */
final class VersionConflict {

    private static final List<String> FABRIC8 =
            List.of(
                    "io.fabric8/kubernetes-client",
                    "io.fabric8/kubernetes-client-api",
                    "io.fabric8/kubernetes-model-core",
                    "io.fabric8/kubernetes-httpclient-jdk",
                    "io.fabric8/kubernetes-httpclient-okhttp",
                    "io.fabric8/kubernetes-httpclient-vertx");

    /** Fabric8 fails with old versions of these, so the message lists them too. */
    private static final List<String> OTHERS =
            List.of(
                    "com.fasterxml.jackson.core/jackson-annotations",
                    "io.vertx/vertx-core",
                    "io.netty/netty-common");

    private record Library(String name, String version) {}

    private VersionConflict() {}

    /** Parts of Fabric8 from different major releases would fail later, at the first watch. */
    static void requireOneFabric8() {
        Stream<String> majors = find(FABRIC8).map(part -> part.version().split("\\.", 2)[0]);
        if (majors.distinct().count() > 1) {
            throw new JarnetesException(advice(versions()));
        }
    }

    /** Throws an exception with advice if a missing class or member has caused the failure. */
    static void check(Throwable failure) {
        if (isAboutLinking(failure)) {
            throw new JarnetesException(advice(versions()), failure);
        }
    }

    static String advice(String found) {
        return "the libraries on the class path don't fit together: "
                + found
                + ". A project with its own versions must depend on io.jarnetes:testing-core"
                + " instead of io.jarnetes:testing, and itself on Fabric8's kubernetes-client (6.13"
                + " or newer) and JUnit Jupiter";
    }

    private static boolean isAboutLinking(@Nullable Throwable failure) {
        return failure != null
                && (failure instanceof LinkageError
                        || failure instanceof ClassNotFoundException
                        || isAboutLinking(failure.getCause()));
    }

    private static String versions() {
        return Stream.concat(find(FABRIC8), find(OTHERS))
                .map(library -> library.name() + " " + library.version())
                .reduce((one, other) -> one + ", " + other)
                .orElse("no Fabric8");
    }

    private static Stream<Library> find(List<String> artifacts) {
        return artifacts.stream().flatMap(artifact -> read(artifact).stream());
    }

    private static Optional<Library> read(String artifact) {
        String file = "/META-INF/maven/" + artifact + "/pom.properties";
        try (InputStream in = VersionConflict.class.getResourceAsStream(file)) {
            if (in == null) {
                return Optional.empty();
            }
            Properties pom = new Properties();
            pom.load(in);
            return Optional.of(
                    new Library(pom.getProperty("artifactId", ""), pom.getProperty("version", "")));
        } catch (IOException e) {
            // The versions only serve a message, which must not fail a test or hide its failure.
            return Optional.empty();
        }
    }
}
