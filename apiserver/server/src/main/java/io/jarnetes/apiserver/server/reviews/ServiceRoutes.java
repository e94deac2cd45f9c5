package io.jarnetes.apiserver.server.reviews;

import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.apiserver.server.nodes.NodeRoutes;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.client.RemoteServer;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;

/**
 * Makes the routes to Services, for webhooks and aggregated APIs.
 *
 * @param random chooses among endpoints; must be safe for all threads
 */
public record ServiceRoutes(Listers listers, NodeRoutes nodes, RandomGenerator random) {

    /**
     * @param port the port of the Service, not of its endpoints
     */
    public RemoteServer.Route to(String namespace, String name, int port) {
        return new ServiceRoute(listers, nodes, namespace, name, port, random);
    }

    /**
     * Whether only simulated pods can be behind a webhook's Service.
     *
     * @param service the reference in its {@code clientConfig}
     */
    public boolean isSimulated(JsonNode service) {
        String namespace = Trees.text(service, "namespace");
        int port = (int) Trees.number(service, HookClients.HTTPS, "port");
        return new ServiceRoute(
                        listers, nodes, namespace, Trees.text(service, "name"), port, random)
                .isSimulated();
    }
}
