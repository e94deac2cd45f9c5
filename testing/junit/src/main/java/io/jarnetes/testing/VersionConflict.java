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
 * mixes work, so none is refused before it has failed.
 */
final class VersionConflict {

    private static final String CLIENT = "kubernetes-client";
    static final String FABRIC8 = "io.fabric8:" + CLIENT;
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

    private static final String ANNOTATIONS = "com.fasterxml.jackson.core:jackson-annotations";

    /** What Fabric8 8's usual HTTP client needs in Vert.x 5 and Netty 4.2. */
    private static final List<String> NETWORK_LIBRARIES =
            List.of("io.vertx:vertx-core", "io.netty:netty-common");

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
        if (!isAboutLinking(failure)) {
            return Optional.empty();
        }
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        String names = trace.toString().replace('/', '.');
        String client = versions.apply(FABRIC8);
        if (client.matches("|([1-5]|6\\.(\\d|1[0-2]))\\..*")) {
            return names.contains("io.fabric8")
                    ? Optional.of(
                            "Jarnetes needs %s 6.13 or newer, but the class path has %s"
                                    .formatted(FABRIC8, client.isEmpty() ? "none" : client))
                    : Optional.empty();
        }
        String ours = "Fabric8's " + CLIENT + " " + client;
        for (String part : FABRIC8_PARTS) {
            String version = versions.apply("io.fabric8:" + part);
            if (!version.isEmpty() && !version.equals(client)) {
                return Optional.of(sentence(ours, part + " " + version, FABRIC8_BOM + version));
            }
        }
        if (!client.startsWith("8.")) {
            return Optional.empty();
        }
        String annotations = versions.apply(ANNOTATIONS);
        if (names.contains("tools.jackson") && annotations.matches("2\\.(1?\\d|2[01])\\b.*")) {
            return Optional.of(sentence(ours, ANNOTATIONS + " " + annotations, JACKSON_BOM));
        }
        // FallbackHttp serves only our default version. Vert.x 4 brings a Jackson that may be too
        // old for Fabric8 7.
        return oldNetworkLibrary(versions)
                .filter(old -> names.contains("io.vertx") || names.contains("io.netty"))
                .map(old -> sentence(ours, old, FABRIC8_BOM + "7.9.0 and the BOM " + JACKSON_BOM));
    }

    /** The name and version of a library that is too old for Fabric8 8's usual HTTP client. */
    static Optional<String> oldNetworkLibrary(UnaryOperator<String> versions) {
        return NETWORK_LIBRARIES.stream()
                .map(artifact -> artifact + " " + versions.apply(artifact))
                .filter(found -> found.matches("io.vertx\\S+ [34]\\..*|io.netty\\S+ 4\\.[01]\\..*"))
                .findFirst();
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

    static String version(String artifact) {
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
