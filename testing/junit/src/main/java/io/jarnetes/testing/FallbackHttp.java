package io.jarnetes.testing;

import io.fabric8.kubernetes.client.http.HttpClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/**
 * Gives our default Fabric8 the JDK's HTTP client if another dependency, such as jetcd, has brought
 * a Vert.x or Netty that is too old for Fabric8's usual one.
 *
 * <p>Fabric8's adapter is a jar among our resources. On the class path, a project's own Fabric8
 * would choose it too, although it fits only one version.
 */
final class FallbackHttp {

    private static final String USUAL =
            "io.fabric8.kubernetes.client.vertx5.Vertx5HttpClientFactory";
    private static final String ADAPTER =
            "io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory";

    private static final @Nullable URL JAR =
            FallbackHttp.class.getResource(
                    "/META-INF/jarnetes/kubernetes-httpclient-jdk-"
                            + VersionConflict.version(VersionConflict.FABRIC8)
                            + ".jar");
    private static final Optional<String> TOO_OLD =
            JAR == null
                    ? Optional.empty()
                    : VersionConflict.oldNetworkLibrary(VersionConflict::version);

    private static HttpClient.@Nullable Factory loaded;

    /** Public only for the ServiceLoader, through which the tests' own clients get it too. */
    public static final class Factory implements HttpClient.Factory {
        @Override
        public int priority() {
            return TOO_OLD.isPresent() && wouldChooseUsual()
                    ? Integer.MAX_VALUE
                    : Integer.MIN_VALUE;
        }

        @Override
        public HttpClient.Builder newBuilder() {
            return adapter().newBuilder();
        }
    }

    private FallbackHttp() {}

    private static boolean wouldChooseUsual() {
        return ServiceLoader.load(HttpClient.Factory.class, Factory.class.getClassLoader()).stream()
                .filter(provider -> provider.type() != Factory.class)
                .map(ServiceLoader.Provider::get)
                .max(Comparator.comparingInt(HttpClient.Factory::priority))
                .filter(best -> best.getClass().getName().equals(USUAL))
                .isPresent();
    }

    private static synchronized HttpClient.Factory adapter() {
        if (JAR == null || TOO_OLD.isEmpty()) {
            // Fabric8 takes even the lowest priority if there is no other factory.
            throw new JarnetesException(
                    "Fabric8 has no HTTP client: add io.fabric8:kubernetes-httpclient-jdk to your build");
        }
        if (loaded == null) {
            loaded = load(JAR);
            // An application with the same mix would fail outside its tests.
            Warnings.print(
                    TOO_OLD.get()
                            + " is too old for Fabric8's usual HTTP client, so these tests use the JDK's");
        }
        return loaded;
    }

    private static HttpClient.Factory load(URL jar) {
        try (InputStream in = jar.openStream()) {
            Path copy = Files.createTempFile("jarnetes-", ".jar");
            copy.toFile().deleteOnExit();
            try (OutputStream out = Files.newOutputStream(copy)) {
                in.transferTo(out);
            }
            return new URLClassLoader(
                            new URL[] {copy.toUri().toURL()}, Factory.class.getClassLoader())
                    .loadClass(ADAPTER)
                    .asSubclass(HttpClient.Factory.class)
                    .getConstructor()
                    .newInstance();
        } catch (IOException | ReflectiveOperationException e) {
            throw new JarnetesException(jar + " can't be loaded: " + e, e);
        }
    }
}
