package io.jarnetes.testing;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/**
 * The data that a client needs to connect to etcd. Kubernetes objects are stored under {@code
 * /registry}, as JSON.
 *
 * @param endpoints one URL for each member
 * @param ca the certificate of the authority that signs the members' certificates
 * @param certificate the client's certificate
 * @param key the client's key, in PKCS #8
 */
public record EtcdAccess(List<URI> endpoints, Path ca, Path certificate, Path key) {

    public EtcdAccess {
        endpoints = List.copyOf(endpoints);
    }
}
