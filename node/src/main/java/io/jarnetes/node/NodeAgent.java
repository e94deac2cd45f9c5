package io.jarnetes.node;

import io.jarnetes.base.ServerTime;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.ReconcileLoop;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.StoppedException;
import io.jarnetes.kubeclient.Tasks;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.node.SimulatedNodesConfig.SimulatedNode;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** One simulated node: it registers, sends heartbeats, and runs its pods. */
final class NodeAgent implements AutoCloseable {

    /** Faster attempts would only slow an API server that is starting. */
    private static final Duration RETRY = Duration.ofMillis(200);

    /** The key in the queue that stands for all mirror Pods. */
    private static final String MIRRORS = "";

    private final SimulatedNode node;
    private final @Nullable ControlPlaneNode controlPlane;
    private final @Nullable MirrorPods mirrors;

    private final Clock clock;
    private final Clock monotonic;
    private final Log log;
    private final ApiClient client;
    private final ApiClient podClient;
    private final EventRecorder events;
    private final NodeAddresses addresses;
    private final NodeStatus nodeStatus;
    private final Informer self;
    private final Informer pods;
    private final PodAdmission admission;
    private final NodeLogs logs;
    private final boolean tainted;
    private final Simulation simulation;
    private final ReconcileLoop<String> loop;

    /** By the pods' UIDs. */
    private final Map<String, PodMemory.Saved> memories = new ConcurrentHashMap<>();

    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final Tasks tasks;
    private final Thread thread;

    /**
     * @param position among the nodes of this program
     */
    NodeAgent(
            SimulatedNode node,
            int position,
            SimulatedNodesConfig config,
            LogServer logServer,
            NodeCommons commons,
            ScheduledExecutorService timer,
            ServerTime time,
            Log log,
            Supervisor supervisor)
            throws IOException {
        String version = config.kubeletVersion();
        this.node = node;
        this.tainted = config.tainted();
        this.simulation = config.simulation();

        this.clock = time.clock();
        this.monotonic = time.monotonic();
        this.log = log.with("node", node.name());
        this.client =
                ApiClient.connect(
                        node.kubeconfig(), "kubelet/" + version + " (jarnetes)", commons.network());
        this.podClient = client.withSharedLimit(commons.podTurns());
        this.events =
                new EventRecorder(
                        client.withSharedLimit(commons.eventTurns()),
                        EventRecorder.Style.CORE,
                        "kubelet",
                        node.name(),
                        clock,
                        log,
                        supervisor);
        this.tasks = Tasks.of("node " + node.name(), supervisor);
        // The node's start, which run() ends.
        tasks.begin();
        this.addresses = new NodeAddresses(node.index());
        this.nodeStatus =
                new NodeStatus(
                        client,
                        node.name(),
                        addresses.node(),
                        logServer.address(),
                        version,
                        time,
                        tasks,
                        this.log);
        this.self =
                new Informer(
                        client,
                        Resource.NODES,
                        Resource.NODES.path(),
                        "fieldSelector=metadata.name%3D" + node.name(),
                        commons.parts(),
                        log,
                        supervisor);
        this.pods =
                new Informer(
                        client,
                        Resource.PODS,
                        Resource.PODS.path(),
                        "fieldSelector=spec.nodeName%3D" + node.name(),
                        commons.parts(),
                        log,
                        supervisor);
        this.admission =
                new PodAdmission(pods, simulation.checks(), () -> new Node(nodeStatus.read()));
        this.controlPlane = node.controlPlane();
        this.mirrors =
                controlPlane == null
                        ? null
                        : new MirrorPods(
                                controlPlane.source(), client, pods, events, addresses.node());
        this.logs = new NodeLogs(node.name(), client, pods, simulation, clock, controlPlane);
        logServer.add(logs);
        this.loop =
                new ReconcileLoop<>(
                        "pods-" + node.name(),
                        NodeCommons.podWorkers(config.nodes().size()),
                        time,
                        log,
                        supervisor,
                        this::reconcile);
        this.thread =
                Thread.ofVirtual()
                        .name("node-" + node.name())
                        .unstarted(
                                supervisor.vital(() -> run(position, commons, timer, supervisor)));
    }

    void start() {
        thread.start();
    }

    /** Completes when the node is registered and Ready. */
    CompletableFuture<Void> ready() {
        return ready;
    }

    private void run(
            int position,
            NodeCommons commons,
            ScheduledExecutorService timer,
            Supervisor supervisor) {
        try {
            String uid = register().uid();
            ready.complete(null);
            log.info("Successfully registered node");
            new Heartbeat(client, node.name(), uid, position, clock, nodeStatus::heard, tasks, log)
                    .start(timer, supervisor);
            // After a restart, the Pods of the first nodes would keep the last ones from renewing
            // their Leases in time. Nodes that can't register mustn't hold up the others for long.
            var _ =
                    commons.allStarted()
                            .await(commons.startLimit().toMillis(), TimeUnit.MILLISECONDS);
            pods.handle(new PodHandler());
            pods.start();
            loop.start();
            self.handle(Informer.Handler.of(nodeStatus::seen)).start();
            if (mirrors != null) {
                loop.add(MIRRORS);
            }
            tasks.end();
            nodeStatus.keep();
        } catch (InterruptedException | StoppedException e) {
            Thread.currentThread().interrupt();
        } finally {
            // These may have been started after the node was closed.
            loop.close();
            pods.close();
            self.close();
        }
    }

    private KubeObject register() {
        while (true) {
            try {
                return registerOnce();
            } catch (ApiException e) {
                log.debug("Unable to register node with API server", "err", e.getMessage());
                tasks.backOff(RETRY);
            }
        }
    }

    private KubeObject registerOnce() {
        ObjectNode object = NodeObject.registration(node.name(), tainted);
        object.withObjectProperty("spec").put("podCIDR", addresses.podCidr());
        object.withObjectProperty("spec").withArrayProperty("podCIDRs").add(addresses.podCidr());
        object.set("status", nodeStatus.ready(clock.instant()));
        try {
            if (controlPlane != null && client.find(Resource.NODES, "", node.name()).isEmpty()) {
                return controlPlane.register(object, log);
            }
            return client.create(Resource.NODES, "", object);
        } catch (ApiException e) {
            // A full server answers 403 even if the Node exists. The node must run all the same,
            // because it finishes the deletions of Pods that make room.
            boolean exists =
                    e.alreadyExists()
                            || (e.forbiddenForNow()
                                    && client.find(Resource.NODES, "", node.name()).isPresent());
            if (!exists) {
                throw e;
            }
            return checkTaint(nodeStatus.report());
        }
    }

    private KubeObject checkTaint(KubeObject registered) {
        if (tainted
                && new Node(registered)
                        .taints().stream()
                                .noneMatch(taint -> taint.key().equals(NodeObject.SIMULATED))) {
            log.error(
                    "A node that exists may not taint itself",
                    "run",
                    "kubectl taint node %s %s=true:NoSchedule"
                            .formatted(node.name(), NodeObject.SIMULATED));
        }
        return registered;
    }

    private void reconcile(String key) {
        // No address is assigned before the handler has seen those of all listed Pods.
        pods.awaitSynced();
        if (mirrors != null && key.equals(MIRRORS)) {
            loop.addAfter(MIRRORS, mirrors.sync(clock.instant(), log));
            return;
        }
        Pod pod = pods.get(key).map(Pod::new).orElse(null);
        if (pod == null || (mirrors != null && !mirrors.isSimulated(pod))) {
            return;
        }
        try {
            admission.admit(pod).ifPresentOrElse(why -> reject(pod, why), () -> advance(pod));
        } finally {
            // The pod may have gone during its step.
            if (pods.get(key).filter(now -> now.uid().equals(pod.uid())).isEmpty()) {
                forget(pod);
            }
        }
    }

    private void reject(Pod pod, Rejection rejection) {
        Duration left = admission.patience(pod, monotonic.instant());
        if (left.isPositive()) {
            loop.addAfter(pod.key(), left);
            return;
        }
        write(pod, rejection.status(clock.instant()));
        events.warning(pod, rejection.reason(), rejection.message());
    }

    private void advance(Pod pod) {
        PodMemory memory =
                memories.getOrDefault(pod.uid(), PodMemory.Saved.NOTHING).next(monotonic.instant());
        PodLifecycle.Host host =
                new PodLifecycle.Host(
                        addresses.node(),
                        address(pod),
                        simulation,
                        new ApiLookup(podClient, pod.namespace()),
                        PodResize.isWanted(pod) ? refusal(pod) : null);
        PodLifecycle.Step step = PodLifecycle.step(pod, host, memory, clock.instant());
        try {
            ObjectNode status = step.status();
            if (status != null) {
                write(pod, status);
            }
            memories.put(pod.uid(), memory.save());
            for (PodEvents.Event event : step.events()) {
                ObjectNode about = MirrorPods.reference(pod, event.fieldPath());
                events.record(about, event.type(), event.reason(), "", event.message());
            }
            if (step.remove()) {
                remove(pod);
            }
            log.debug(
                    "Pod",
                    "pod",
                    pod.key(),
                    "version",
                    pod.resourceVersion(),
                    "phase",
                    pod.phase());
        } catch (ApiException e) {
            if (e.notFound()) {
                return;
            }
            throw e;
        }
        Duration again = memory.again();
        if (again != null) {
            loop.addAfter(pod.key(), again);
        }
    }

    private void forget(KubeObject pod) {
        memories.remove(pod.uid());
        admission.forget(pod.uid());
        events.forget(pod);
        synchronized (addresses) {
            addresses.release(pod.uid());
        }
    }

    private @Nullable String refusal(Pod pod) {
        List<Pod> others =
                Pod.all(pods.list()).stream()
                        .filter(other -> !other.uid().equals(pod.uid()))
                        .toList();
        return PodResize.refusal(pod, others, NodeObject.allocatable());
    }

    private String address(Pod pod) {
        keepAddress(pod);
        synchronized (addresses) {
            return addresses.assign(pod.uid());
        }
    }

    private void keepAddress(Pod pod) {
        synchronized (addresses) {
            String known = pod.podIp();
            if (!known.isEmpty() && !known.equals(addresses.node())) {
                addresses.keep(pod.uid(), known);
            }
        }
    }

    private void write(KubeObject pod, ObjectNode status) {
        podClient.submit(
                Resource.PODS.path(pod, "status"),
                ApiClient.Patch.MERGE,
                Json.of(
                        "metadata",
                        Json.of("uid", pod.uid(), "resourceVersion", pod.resourceVersion()),
                        "status",
                        status));
    }

    private void remove(KubeObject pod) {
        ObjectNode options = ApiClient.onlyUid(pod.uid());
        options.put("gracePeriodSeconds", 0);
        podClient.delete(Resource.PODS.path(pod), options);
    }

    void stopWork() {
        thread.interrupt();
        loop.close();
        pods.close();
        self.close();
    }

    @Override
    public void close() {
        stopWork();
        events.close();
        client.close();
    }

    /** Enqueues pods, and forgets those that are gone. */
    private final class PodHandler implements Informer.Handler {

        @Override
        public void added(KubeObject pod) {
            // After a restart, a new Pod may have its step before the older ones.
            keepAddress(new Pod(pod));
            loop.add(pod.key());
        }

        @Override
        public void updated(KubeObject before, KubeObject after) {
            loop.add(after.key());
            logs.changed(after);
        }

        @Override
        public void deleted(KubeObject pod) {
            logs.changed(pod);
            forget(pod);
        }
    }
}
