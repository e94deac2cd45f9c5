package io.jarnetes.apiserver.server.admission;

/** Creates namespaces for the plugin NamespaceAutoProvision. */
@FunctionalInterface
public interface NamespaceCreator {

    /**
     * @throws ApiException if the namespace exists, is invalid, or is refused by admission
     */
    void create(String name);
}
