package io.jarnetes.etcd.server.program;

import io.jarnetes.etcd.server.tls.DialledTls;
import java.time.Duration;
import java.util.List;

/** Another etcd cluster, through which the first members of a new cluster find each other. */
public sealed interface DiscoveryService {
    /** {@code --discovery} and {@code --discovery-proxy}, which may be empty. */
    record V2(String url, String proxy) implements DiscoveryService {}

    /** {@code --discovery-endpoints}, and the flags that belong to it. */
    record V3(
            List<String> endpoints,
            String token,
            Duration requestTimeout,
            Duration ping,
            Duration pingTimeout,
            boolean plain,
            DialledTls tls,
            String user,
            String password)
            implements DiscoveryService {
        /** Leaves out the password. */
        @Override
        public String toString() {
            return endpoints.toString();
        }
    }
}
