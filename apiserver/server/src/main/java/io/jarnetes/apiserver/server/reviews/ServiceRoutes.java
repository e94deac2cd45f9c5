package io.jarnetes.apiserver.server.reviews;

import io.jarnetes.apiserver.server.admission.Listers;
import io.jarnetes.net.client.RemoteServer;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Makes the routes to Services, for webhooks and aggregated APIs.
 *
 * @param simulatedNodes {@code --simulated-nodes}
 * @param random chooses among endpoints; must be safe for all threads
 */
public record ServiceRoutes(Listers listers, Set<String> simulatedNodes, RandomGenerator random) {

    /**
     * @param port the port of the Service, not of its endpoints
     */
    public RemoteServer.Route to(String namespace, String name, int port) {
        return new ServiceRoute(listers, simulatedNodes, namespace, name, port, random);
    }
}
