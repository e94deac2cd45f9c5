package io.jarnetes.scheduler;

import io.jarnetes.base.Activity;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.component.ComponentFlags;
import io.jarnetes.os.Platform;
import io.jarnetes.text.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The program {@code kube-scheduler}, with upstream's flags and exit statuses. */
public final class KubeScheduler implements Program {

    private static final String NAME = "kube-scheduler";
    private static final int SECURE_PORT = 10259;

    private volatile Supplier<List<Activity>> activities = List::of;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<Activity> activities() {
        return activities.get();
    }

    @Override
    public int run(Invocation invocation) throws Exception {
        ComponentFlags common = new ComponentFlags(NAME, SECURE_PORT);
        Flag<String> file =
                common.flags().string("config", "", "The path to the configuration file");
        Flag<Duration> longest =
                common.flags()
                        .duration(
                                "pod-max-in-unschedulable-pods-duration",
                                SchedulerConfig.LONGEST_UNSCHEDULABLE,
                                "How long a pod may stay unschedulable before it is retried in any"
                                        + " case");
        common.group("Scheduling", List.of(file, longest));
        common.refuse("write-config-to", "the configuration can't be written to a file");
        common.ignore(
                "kube-api-qps=50.0",
                "kube-api-burst=100",
                "authentication-tolerate-lookup-failure=true",
                "contention-profiling=true");
        Optional<Integer> end = common.parse(invocation);
        if (end.isPresent()) {
            return end.get();
        }
        Log log = common.log(invocation);
        try {
            invocation.warn(log, common.check());
            return run(
                    config(common, file.get(), longest.get(), invocation.env(), log),
                    log,
                    invocation);
        } catch (IOException e) {
            return invocation.commandFailed(log, e, e.getMessage());
        }
    }

    private static SchedulerConfig config(
            ComponentFlags common, String file, Duration longest, Map<String, String> env, Log log)
            throws IOException {
        ConfigFile config = ConfigFile.EMPTY;
        if (!file.isEmpty()) {
            if (!Files.exists(Path.of(file))) {
                throw new IOException("open " + file + ": no such file or directory");
            }
            config = ConfigFile.parse(SavedText.read(Path.of(file)), file);
        }
        return new SchedulerConfig(
                common.kubeConfig(config.kubeconfig(), env, log),
                common.leaderElection(config.leaderElection()),
                common.serving(log),
                config.profiles(),
                config.firstBackoff(),
                config.lastBackoff(),
                longest,
                Platform.current().hostName());
    }

    /**
     * Returns 1 when the Lease is lost or scheduling can't go on, 0 when the program was asked to
     * stop.
     */
    private int run(SchedulerConfig config, Log log, Invocation invocation) throws IOException {
        try (Scheduler scheduler = Scheduler.start(config, invocation.time(), log)) {
            activities = scheduler.supervisor()::activities;
            return scheduler.awaitExit(invocation);
        }
    }
}
