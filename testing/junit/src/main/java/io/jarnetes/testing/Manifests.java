package io.jarnetes.testing;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Creates the objects of YAML or JSON files. */
final class Manifests {

    private Manifests() {}

    /**
     * Creates all objects of a file, in order. Waits after each CustomResourceDefinition until it
     * is established.
     *
     * @param location a class path resource or a file, relative to the working directory
     */
    static void load(KubernetesClient client, String location, Duration limit) {
        try (InputStream in = open(location)) {
            for (HasMetadata item : client.load(in).items()) {
                HasMetadata created = client.resource(item).create();
                if (created instanceof CustomResourceDefinition) {
                    Waiting.awaitReady(client, created, limit);
                }
            }
        } catch (IOException | InvalidPathException | KubernetesClientException e) {
            throw new JarnetesException(
                    "%s can't be loaded: %s".formatted(location, e.getMessage()), e);
        }
    }

    private static InputStream open(String location) throws IOException {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        @Nullable InputStream resource =
                loader == null ? null : loader.getResourceAsStream(location);
        if (resource != null) {
            return resource;
        }
        Path file = Path.of(location);
        if (!Files.isRegularFile(file)) {
            throw new JarnetesException(
                    "%s can't be loaded: there is no such resource on the class path, and no file %s"
                            .formatted(location, file.toAbsolutePath()));
        }
        return Files.newInputStream(file);
    }
}
