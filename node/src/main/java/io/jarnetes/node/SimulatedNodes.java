package io.jarnetes.node;

import io.jarnetes.base.ServerTime;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.Watchdog;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.Tasks;
import io.jarnetes.kubeclient.component.RunningComponent;
import io.jarnetes.net.kubeconfig.KubeConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A group of simulated nodes, with simulated volumes if requested, which runs until it is closed.
 * Its objects stay in the API server.
 */
public final class SimulatedNodes extends RunningComponent {

    private static final int FIRST_NODES = 2;

    /**
     * How many nodes register at a time. A thousand at once would keep the API server busy for so
     * long that controller manager and scheduler could lose their leases.
     */
    private static final int STARTING_NODES = 16;

    /** How long a node that fails to register, say for bad credentials, may hold up the next. */
    private static final long HEAD_START_SECONDS = 10;

    private final List<NodeAgent> agents = new ArrayList<>();
    private final ScheduledExecutorService heartbeats =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("node-heartbeats").daemon().factory());
    private final NodeCommons commons = new NodeCommons(Duration.ofMinutes(1));
    private final LogServer logs;
    private @Nullable VolumeProvisioner provisioner;

    private SimulatedNodes(LogServer logs, Log log) {
        super(log, "Shutting down after a fatal error in a simulated node");
        this.logs = logs;
    }

    /**
     * Starts the nodes in the background and returns at once.
     *
     * @throws IOException if a node's credentials can't be used, or the port for logs is taken
     */
    public static SimulatedNodes start(SimulatedNodesConfig config, ServerTime time, Log log)
            throws IOException {
        Watchdog.start();
        SimulatedNodes nodes =
                new SimulatedNodes(
                        new LogServer(
                                config.logs(),
                                config.nodes().getFirst().kubeconfig(),
                                time.clock(),
                                log),
                        log);
        Supervisor supervisor = nodes.supervisor;
        try {
            for (SimulatedNodesConfig.SimulatedNode node : config.nodes()) {
                nodes.agents.add(
                        new NodeAgent(
                                node,
                                nodes.agents.size(),
                                config,
                                nodes.logs,
                                nodes.commons,
                                nodes.heartbeats,
                                time,
                                log,
                                supervisor));
            }
        } catch (IOException e) {
            nodes.close();
            throw e;
        }
        nodes.startAgents();
        KubeConfig volumes = config.volumes();
        if (volumes != null) {
            Thread thread =
                    Tasks.of("volumes", supervisor)
                            .thread(() ->
                                    nodes.simulateVolumes(
                                            volumes, config.kubeletVersion(), time, log));
            // Volumes are needed only once the nodes are ready, so they don't delay the start.
            nodes.ready().thenRun(thread::start);
        }
        return nodes;
    }

    /**
     * The first nodes try again and again until the API server is there. The others wait for one of
     * them, because the attempts of a hundred nodes would delay the server's start by seconds.
     */
    private void startAgents() {
        List<NodeAgent> first = agents.subList(0, Math.min(FIRST_NODES, agents.size()));
        Iterator<NodeAgent> others = agents.listIterator(first.size());
        first.forEach(NodeAgent::start);
        CompletableFuture.anyOf(readiness(first))
                .orTimeout(HEAD_START_SECONDS, TimeUnit.SECONDS)
                .whenComplete((ready, late) -> {
                    for (int i = 0; i < STARTING_NODES; i++) {
                        startNext(others);
                    }
                });
    }

    /** Starts a waiting node, and another one when that is ready. */
    private synchronized void startNext(Iterator<NodeAgent> waiting) {
        if (closed) {
            return;
        }
        if (!waiting.hasNext()) {
            commons.allStarted().countDown();
            return;
        }
        NodeAgent agent = waiting.next();
        agent.start();
        agent.ready()
                .copy()
                .orTimeout(HEAD_START_SECONDS, TimeUnit.SECONDS)
                .whenCompleteAsync((ready, late) -> startNext(waiting));
    }

    private static CompletableFuture<?>[] readiness(List<NodeAgent> agents) {
        return agents.stream().map(NodeAgent::ready).toArray(CompletableFuture[]::new);
    }

    private synchronized void simulateVolumes(
            KubeConfig kubeconfig, String version, ServerTime time, Log log) {
        if (closed) {
            return;
        }
        try {
            provisioner = new VolumeProvisioner(kubeconfig, version, time, log, supervisor);
            provisioner.start();
        } catch (IOException e) {
            throw new UncheckedIOException("can't simulate volumes: " + e.getMessage(), e);
        }
    }

    /** Completes when all nodes are registered and Ready. */
    public CompletableFuture<Void> ready() {
        return CompletableFuture.allOf(readiness(agents));
    }

    @Override
    public synchronized void close() {
        closed = true;
        heartbeats.shutdownNow();
        logs.close();
        // Each node would otherwise wait for its Events behind the writes of all later ones.
        agents.forEach(NodeAgent::stopWork);
        agents.forEach(NodeAgent::close);
        if (provisioner != null) {
            provisioner.close();
        }
    }
}
