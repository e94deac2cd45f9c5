package io.jarnetes.tests.kubernetes.exchange;

import io.jarnetes.tests.support.UpstreamPrograms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A process of one of upstream's Kubernetes programs. */
record UpstreamProgram(Process process) implements AutoCloseable {

    static final String API_SERVER = "kube-apiserver";
    static final String CONTROLLER_MANAGER = "kube-controller-manager";
    static final String SCHEDULER = "kube-scheduler";

    static Path path(String program) {
        return UpstreamPrograms.path(UpstreamPrograms.KUBERNETES + program);
    }

    static UpstreamProgram start(String program, List<String> args, Path logs) throws IOException {
        List<String> command = new ArrayList<>(args);
        command.addFirst(path(program).toString());
        if (program.equals(API_SERVER)) {
            // Otherwise the result would depend on the machine's routes and addresses.
            command.add("--advertise-address=127.0.0.1");
            command.add("--endpoint-reconciler-type=none");
        } else {
            // It would exit if a busy machine delayed a renewal by ten seconds.
            command.add("--leader-elect-lease-duration=10m");
            command.add("--leader-elect-renew-deadline=9m");
        }
        if (program.equals(CONTROLLER_MANAGER)) {
            // It would create a folder in /usr.
            command.add("--flex-volume-plugin-dir=" + logs.resolveSibling("volume-plugins"));
            // On a busy machine, it would mark nodes as not ready.
            command.add("--node-monitor-grace-period=10m");
        }
        return new UpstreamProgram(
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(logs.resolve("upstream-" + program + ".log").toFile())
                        .start());
    }

    /** Returns when its port is free. It is killed, because an orderly stop can take a minute. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
