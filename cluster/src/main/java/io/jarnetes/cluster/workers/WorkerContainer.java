package io.jarnetes.cluster.workers;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.cluster.spec.Worker;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * One worker as a component: it runs as long as its container does, and has that container's log.
 * So a worker is restarted, stopped and shown like any other component.
 */
record WorkerContainer(
        Docker docker,
        ClusterLabel label,
        WorkerVolumes volumes,
        Worker worker,
        String image,
        Path join,
        boolean isolated)
        implements Program {

    /** As in compose/09-workers. {@code --privileged} fails where the engine lacks a capability. */
    private static final List<String> RIGHTS =
            List.of(
                    "--cgroupns=private",
                    "--cap-add=ALL",
                    "--cap-drop=SYS_RESOURCE",
                    "--device-cgroup-rule=a *:* rwm",
                    "--security-opt=seccomp=unconfined",
                    "--security-opt=apparmor=unconfined",
                    "--security-opt=label=disable",
                    "--security-opt=systempaths=unconfined");

    private static final long PAUSE_NANOS = 500_000_000;

    @Override
    public String name() {
        return worker.name();
    }

    private String container() {
        return label.nameOf(worker);
    }

    @Override
    public int run(Invocation invocation) throws InterruptedException {
        boolean adopted = runs();
        if (!adopted) {
            docker.attempt(List.of("rm", "--force", container()));
            volumes.provide(docker, volumes.nameOf(worker));
            docker.run(arguments());
        }
        follow(adopted ? "0" : "all", invocation);
        while (!invocation.stop().isDone()) {
            if (!runs()) {
                throw Docker.failed("its container has ended", lastWords());
            }
            LockSupport.parkNanos(PAUSE_NANOS);
            follow("0", invocation);
        }
        docker.run("stop", container());
        return 0;
    }

    private boolean runs() {
        return docker.inspect("container", container(), "{{.State.Running}} {{.Config.Image}}")
                .equals(Optional.of("true " + image));
    }

    /** The image's scripts print one sentence and exit with 1 if they can't start. */
    private String lastWords() {
        String status = docker.inspect("container", container(), "{{.State.ExitCode}}").orElse("");
        if (!status.equals("1")) {
            return status.isEmpty() ? "it was removed" : "exit status " + status;
        }
        Docker.Result log = docker.attempt(List.of("logs", "--tail=1", container()));
        return log.out() + log.err();
    }

    private List<String> arguments() {
        List<String> args = new ArrayList<>(List.of("run", "--detach", "--name=" + container()));
        args.addAll(RIGHTS);
        args.add("--hostname=" + worker.name());
        args.add("--label=" + label.text());
        args.add("--label=" + ClusterLabel.WORKER + "=" + worker.name());
        args.add("--network=" + label.cluster());
        args.add("--ip=" + worker.host());
        if (isolated) {
            // Older engines forward the DNS queries of an internal network.
            args.add("--dns=127.0.0.1");
            args.add("--env=OFFLINE=true");
        }
        // By default, a whole worker gets as much of a busy processor as one thread.
        args.add("--cpu-shares=4096");
        // systemd is the first process, whatever the engine's default is.
        args.add("--init=false");
        args.add("--env=REGISTRY_MIRROR");
        args.add("--no-healthcheck");
        args.add("--log-driver=local");
        args.add("--tmpfs=/run:exec,mode=755");
        args.add("--volume=" + volumes.nameOf(worker) + ":/var");
        // The value is a line of CSV, and a path may have commas and quotes.
        args.add(
                "--mount=type=bind,readonly,target=/join,\"source=%s\""
                        .formatted(join.toString().replace("\"", "\"\"")));
        args.addAll(List.of("--", image));
        return args;
    }

    private void follow(String tail, Invocation invocation) throws InterruptedException {
        ProcessBuilder command =
                docker.command(List.of("logs", "--follow", "--tail=" + tail, container()));
        Process logs = Docker.start(command.redirectErrorStream(true));
        Thread copier =
                Thread.ofPlatform()
                        .name(name() + "-log")
                        .daemon()
                        .start(() -> copy(logs, invocation.out()));
        Docker.await(logs, invocation.stop()::isDone);
        copier.join();
    }

    private static void copy(Process logs, PrintStream out) {
        try (InputStream in = logs.getInputStream()) {
            in.transferTo(out);
        } catch (IOException e) {
            out.println("the container's log has ended: " + e.getMessage());
        }
    }
}
