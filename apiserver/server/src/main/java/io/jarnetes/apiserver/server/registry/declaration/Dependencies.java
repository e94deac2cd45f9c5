package io.jarnetes.apiserver.server.registry.declaration;

import io.jarnetes.apiserver.server.registry.Environment;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.storage.Storage;

/**
 * The server's parts and settings from which a kind builds its strategy and its subresources.
 *
 * @param registry is still being filled, so look up other stores only when a request needs them
 * @param allowPrivileged {@code --allow-privileged}
 * @param defaults checks the default values in the schemas of custom resources
 */
public record Dependencies(
        Environment environment,
        Registry registry,
        Storage storage,
        boolean allowPrivileged,
        ServiceSettings services,
        SchemaCheck defaults) {}
