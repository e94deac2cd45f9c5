package io.jarnetes.cluster.up;

import io.jarnetes.apiserver.server.KubeApiserver;
import io.jarnetes.apiserver.server.capacity.Stored;
import io.jarnetes.apiserver.server.lab.LabSettings;
import io.jarnetes.apiserver.server.lab.TestOverrides;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.components.Component;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.StoppedFile;
import io.jarnetes.cluster.staticpods.StaticPods;
import io.jarnetes.controllermanager.KubeControllerManager;
import io.jarnetes.kubemodel.simulated.WorkerAdvice;
import io.jarnetes.node.ControlPlaneNode;
import io.jarnetes.node.MissingImages;
import io.jarnetes.node.NodeProgram;
import io.jarnetes.node.Simulation;
import io.jarnetes.scheduler.KubeScheduler;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/** Creates and starts the program of a component, at its first start and at each restart. */
public final class ProgramStarter {

    private final RunningCluster cluster;
    private final TestOverrides overrides = new TestOverrides();
    private final List<Program> running = new CopyOnWriteArrayList<>();
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    ProgramStarter(RunningCluster cluster) {
        this.cluster = cluster;
    }

    /** A live list of the programs that run, with the latest start last. */
    public List<Program> running() {
        return running;
    }

    /** What the API server holds; empty unless it runs. */
    Optional<Stored> stored() {
        for (Program program : running) {
            if (program instanceof KubeApiserver server) {
                return server.storage().map(Stored::in);
            }
        }
        return Optional.empty();
    }

    /** The tests' tokens and redirects, which outlast a restart of the API server. */
    public TestOverrides overrides() {
        return overrides;
    }

    Component launch(CommandLines.Line line) {
        StaticPods staticPods = cluster.staticPods();
        return staticPods == null
                ? begin(line, UnaryOperator.identity())
                : staticPods.launch(line, this::begin);
    }

    private Component begin(CommandLines.Line line, UnaryOperator<Program> wrap) {
        if (line.program().equals("kube-apiserver")) {
            cluster.credentials.keepEncryptionKeys(cluster.progress()::notice);
        }
        cluster.tools().extensions().forEach(extension -> extension.launching(line));
        Program started = newProgram(line);
        running.add(started);
        Component component =
                Component.start(
                        cluster.starts.launching(line, started),
                        wrap.apply(started),
                        DataDirectory.logs(cluster.dataDir()),
                        cluster.time(),
                        sentence -> warn(line.program() + ": " + sentence));
        component.ended().whenComplete((_, _) -> running.remove(started));
        return component;
    }

    /**
     * Runs instead of a component that stays stopped, so that it gets its manifest and mirror Pod.
     */
    private record Placeholder(String name) implements Program {
        @Override
        public int run(Invocation invocation) {
            invocation.stop().join();
            return 0;
        }
    }

    private Program newProgram(CommandLines.Line line) {
        if (new StoppedFile(cluster.policy()).names().contains(line.component())) {
            if (line.program().equals("etcd")) {
                cluster.control().members().register(line.component());
            }
            return new Placeholder(line.program());
        }
        return switch (line.program()) {
            case "etcd" -> cluster.starts.program(line.component());
            case "kube-apiserver" ->
                    new KubeApiserver(
                            new LabSettings(
                                    cluster.control().members().tap(),
                                    overrides,
                                    !cluster.policy().allowsCalls(),
                                    advice()));
            case "kube-controller-manager" -> new KubeControllerManager(cluster.headStart);
            case "kube-scheduler" -> new KubeScheduler();
            case "node" -> new NodeProgram(advice());
            case ControlPlaneNode.NAME ->
                    new ControlPlaneNode(
                            cluster.pki().kubeconfig(ControlPlaneNode.NAME),
                            cluster.pki().kubeconfig("admin"),
                            simulation(),
                            Objects.requireNonNull(cluster.staticPods()));
            default ->
                    cluster.workers
                            .program(line.component())
                            .orElseGet(() ->
                                    Objects.requireNonNull(
                                                    cluster.tools().programs().get(line.program()),
                                                    line.program())
                                            .get());
        };
    }

    private WorkerAdvice advice() {
        return cluster.spec().temporary()
                ? WorkerAdvice.none("A test's cluster can't have real workers")
                : cluster.tools().workers();
    }

    private Simulation simulation() {
        boolean checks = cluster.spec().components().checkPods();
        return new Simulation(checks, new MissingImages(cluster.spec().missingImages()), advice());
    }

    /** Prints each warning once, although every member and every restart repeats it. */
    private void warn(String sentence) {
        if (warned.add(sentence)) {
            cluster.progress().notice("Warning: " + sentence);
        }
    }
}
