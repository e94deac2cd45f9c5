package io.jarnetes.apiserver.server.admission;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.lookup.Listers;

/**
 * One admission plugin of upstream's name. Reads the cluster through {@link Listers} and never
 * calls the registry.
 */
public interface AdmissionPlugin {

    /** As {@code --enable-admission-plugins} names it. */
    String name();

    boolean handles(Operation operation);

    /**
     * Changes {@link AdmissionAttributes#object()}.
     *
     * @throws ApiException to refuse the write
     */
    default void mutate(AdmissionAttributes attributes) throws ApiException {}

    /**
     * The same, for plugins whose changes other plugins have to see.
     *
     * @throws ApiException to refuse the write
     */
    default void mutate(AdmissionAttributes attributes, Reinvocation rounds) throws ApiException {
        mutate(attributes);
    }

    /**
     * Looks at the object as it will be stored.
     *
     * @throws ApiException to refuse the write
     */
    default void validate(AdmissionAttributes attributes) throws ApiException {}

    /** Closes the connections that the plugin has opened. */
    default void close() {}
}
