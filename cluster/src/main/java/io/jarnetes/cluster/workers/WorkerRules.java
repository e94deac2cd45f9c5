package io.jarnetes.cluster.workers;

import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.network.BindAddress;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.Host;
import io.jarnetes.cluster.spec.Worker;
import io.jarnetes.cluster.spec.WorkerOptions;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.kubemodel.simulated.WorkerAdvice;
import io.jarnetes.os.Platform;
import io.jarnetes.os.UserShell;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The options that don't go together with real workers. */
public final class WorkerRules {

    private WorkerRules() {}

    /**
     * @throws UserException if the options contradict each other or the data directory
     */
    public static void check(ClusterSpec options, Remembered remembered, WorkerAdvice advice) {
        WorkerOptions workers = options.workers();
        // Pods and volumes that were only simulated would begin to run, or real ones would vanish.
        if (remembered.exists() && !kind(remembered.workers()).equals(kind(workers))) {
            throw new UserException(
                    "%s holds a cluster with %s; for one with %s, choose another --data-dir"
                            .formatted(
                                    options.dataDir(), kind(remembered.workers()), kind(workers)));
        }
        if (!workers.enabled()) {
            if (!workers.addons().stream().allMatch(WorkerOptions.NO_ADDON::equals)) {
                throw new UserException(
                        "--addons needs real workers, because simulated nodes run no Pods. "
                                + advice.text(workers.addons()));
            }
            return;
        }
        if (options.nodes() > 0) {
            throw new UserException(
                    "--nodes %d: a cluster with real workers has no simulated nodes, because Pods there wouldn't run"
                            .formatted(options.nodes()));
        }
        if (options.temporary()) {
            throw new UserException(
                    "--temporary works only with simulated nodes: real workers can't be reset");
        }
        List<String> names = workers.all().stream().map(Worker::name).toList();
        if (Set.copyOf(names).size() < names.size()) {
            throw new UserException(
                    "--external-workers: two workers have the same name: "
                            + String.join(", ", names));
        }
        checkAddress(options, workers);
    }

    /** How a user who has typed a command on this data directory gets real workers. */
    public static WorkerAdvice advice(Path dir, Policy policy, Map<String, String> env) {
        if (policy.refusesWorkers().isPresent()) {
            return WorkerAdvice.none(policy.refusesWorkers().get());
        }
        if (!Platform.current().runsContainers()
                || Host.of(env, false) == Host.LAB
                || env.containsKey(policy.container().hostVariable())
                || ProcessHandle.current().pid() == 1) {
            return WorkerAdvice.LAB;
        }
        String name = CommandName.of(env).fromAnyFolder(new ShellSyntax(UserShell.SH));
        return WorkerAdvice.up(name, dir.endsWith("real") ? "real-2" : "real");
    }

    private static String kind(WorkerOptions workers) {
        if (workers.containers() > 0) {
            return "workers in Docker";
        }
        return workers.enabled() ? "external workers" : "simulated nodes";
    }

    private static void checkAddress(ClusterSpec options, WorkerOptions workers) {
        if (BindAddress.of(options.bindAddress()).address().isAnyLocalAddress()) {
            return;
        }
        if (!options.apiserverBindAddress().equals(workers.address())) {
            throw new UserException(
                    "--bind-address %s: the workers wouldn't reach the API server; leave the flag out, or choose 0.0.0.0"
                            .formatted(options.bindAddress()));
        }
        if (workers.containers() == 0 && !BindAddress.of(workers.address()).isUsable()) {
            throw badAddress(
                    workers.host(),
                    "not an address of this machine; if it is forwarded here, add --bind-address 0.0.0.0");
        }
    }

    public static UserException badAddress(String host, String why) {
        return new UserException("--advertise-address %s: %s".formatted(host, why));
    }
}
