package io.jarnetes.kubeclient.component;

import java.security.KeyStore;
import java.util.List;

/** Creates the serving certificate of a component that was given none. */
@FunctionalInterface
public interface SelfSigner {

    /** A new key, and its chain of certificates for these names and addresses. */
    KeyStore.PrivateKeyEntry create(List<String> hosts);
}
