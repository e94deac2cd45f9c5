package io.jarnetes.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Explains a failure that comes from mixed versions on the class path. A project gets such a mix if
 * it has a part of Fabric8, or one of Fabric8's libraries, and our default supplies the rest. Many
 * mixes work, so the versions are only read after a failure.
 */
final class VersionConflict {

    private static final String CLIENT = "kubernetes-client";
    private static final String FABRIC8_BOM = "io.fabric8:kubernetes-client-bom:";
    private static final String JACKSON_BOM = "com.fasterxml.jackson:jackson-bom:2.22.1";
    private static final List<String> FABRIC8_PARTS =
            List.of(
                    "kubernetes-client-api",
                    "kubernetes-model-core",
                    "kubernetes-model-common",
                    "kubernetes-httpclient-jdk",
                    "kubernetes-httpclient-jetty",
                    "kubernetes-httpclient-okhttp",
                    "kubernetes-httpclient-vertx",
                    "kubernetes-httpclient-vertx-5");

    /** A library whose versions that match {@code old} are too old for Fabric8 8. */
    private record Library(String javaPackage, String artifact, String old, String bom) {}

    private static final List<Library> LIBRARIES =
            List.of(
                    // Vert.x 4 brings a Jackson that may be too old for Fabric8 7.
                    new Library(
                            "io.vertx",
                            "io.vertx:vertx-core",
                            "[34]\\..*",
                            FABRIC8_BOM + "7.9.0 and the BOM " + JACKSON_BOM),
                    new Library(
                            "io.netty",
                            "io.netty:netty-common",
                            "4\\.[01]\\..*",
                            FABRIC8_BOM + "7.9.0"),
                    new Library(
                            "tools.jackson",
                            "com.fasterxml.jackson.core:jackson-annotations",
                            "2\\.(1?\\d|2[01])\\b.*",
                            JACKSON_BOM));

    private VersionConflict() {}

    /** Throws an exception that names the conflict, if one has caused the failure. */
    static void check(Throwable failure) {
        Optional<String> conflict = explain(failure, VersionConflict::version);
        if (conflict.isPresent()) {
            throw new JarnetesException(conflict.get(), failure);
        }
    }

    /**
     * @param versions gives the version of a GROUP:ARTIFACT, or an empty string
     */
    static Optional<String> explain(Throwable failure, UnaryOperator<String> versions) {
        String client = versions.apply("io.fabric8:" + CLIENT);
        if (client.isEmpty() || !isAboutLinking(failure)) {
            return Optional.empty();
        }
        String ours = "Fabric8's " + CLIENT + " " + client;
        for (String part : FABRIC8_PARTS) {
            String version = versions.apply("io.fabric8:" + part);
            if (!version.isEmpty() && !version.equals(client)) {
                return Optional.of(sentence(ours, part + " " + version, FABRIC8_BOM + version));
            }
        }
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        String names = trace.toString().replace('/', '.');
        for (Library library : LIBRARIES) {
            String version = versions.apply(library.artifact());
            if (client.startsWith("8.")
                    && version.matches(library.old())
                    && names.contains(library.javaPackage())) {
                return Optional.of(
                        sentence(ours, library.artifact() + " " + version, library.bom()));
            }
        }
        return Optional.empty();
    }

    static String sentence(String one, String other, String bom) {
        return "the class path mixes %s with %s: import the BOM %s in your build"
                .formatted(one, other, bom);
    }

    private static boolean isAboutLinking(@Nullable Throwable failure) {
        return failure != null
                && (failure instanceof LinkageError
                        || failure instanceof ClassNotFoundException
                        || isAboutLinking(failure.getCause()));
    }

    private static String version(String artifact) {
        String file = "/META-INF/maven/" + artifact.replace(':', '/') + "/pom.properties";
        try (InputStream in = VersionConflict.class.getResourceAsStream(file)) {
            Properties properties = new Properties();
            if (in != null) {
                properties.load(in);
            }
            return properties.getProperty("version", "");
        } catch (IOException e) {
            // The failure that was to be explained matters more.
            return "";
        }
    }
}
