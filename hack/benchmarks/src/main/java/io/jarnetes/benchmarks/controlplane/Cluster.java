package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.measure.Contender;
import io.jarnetes.benchmarks.measure.Proc;
import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Progress;
import io.jarnetes.benchmarks.measure.Run;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongToDoubleFunction;
import java.util.function.Predicate;

/** A control plane in a folder. It can be started again after it was stopped or killed. */
abstract sealed class Cluster implements AutoCloseable
        permits OurCluster, RenewableCluster, WorkerCluster, UpstreamCluster {
    private static final long WAIT_MILLIS = 300_000;
    private static final long STOP_SECONDS = 10;
    private static final int LOG_END_CHARS = 2_000;

    final Run run;
    final Path folder;
    final int nodes;
    private final int members;
    private final List<Child> children = new ArrayList<>();

    private List<String> moreFlags = List.of();
    private String javaOptions = "";

    private record Child(String program, Process process, Path log) {}

    interface Condition {
        boolean holds() throws IOException, InterruptedException;
    }

    Cluster(Run run, Path folder, int members, int nodes) throws IOException {
        this.run = run;
        this.folder = Files.createDirectories(folder).toRealPath();
        this.members = members;
        this.nodes = nodes;
    }

    static Cluster in(Path folder, Run run, boolean our, int members, int nodes)
            throws IOException {
        return our || run.programs().against()
                ? new OurCluster(run, folder, our, members, nodes)
                : new UpstreamCluster(run, folder, members, nodes);
    }

    static Cluster fresh(Run run, boolean our, int members, int nodes) throws IOException {
        return in(Files.createTempDirectory(run.work(), "cluster"), run, our, members, nodes);
    }

    /** The name of the other side. */
    static String peer(Run run) throws IOException, InterruptedException {
        return run.programs().theirs("kube-apiserver").name();
    }

    /** Starts everything, and returns the milliseconds until it was ready. */
    abstract double start() throws IOException, InterruptedException;

    /** False for the other side of a figure. */
    boolean our() {
        return !(this instanceof UpstreamCluster);
    }

    /**
     * Applies to all later starts.
     *
     * @param options added to the JAVA_TOOL_OPTIONS of the processes; may be empty
     * @param flags for {@code up}, which passes them on to upstream's programs too
     */
    final void configure(String options, List<String> flags) {
        javaOptions = options;
        moreFlags = List.copyOf(flags);
    }

    final List<String> up() {
        return up(run.programs().ours("up"));
    }

    final List<String> up(Contender program) {
        return Processes.plus(
                Processes.plus(program.command(), moreFlags.toArray(String[]::new)),
                "--data-dir=" + folder.resolve("data"),
                "--ephemeral-ports",
                "--members=" + members,
                "--nodes=" + nodes);
    }

    /** Starts a process in the folder, and returns its log. */
    final Path spawn(String program, List<String> command) throws IOException {
        Path log = folder.resolve(program + "-" + children.size() + ".log");
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        if (!javaOptions.isEmpty()) {
            builder.environment().merge("JAVA_TOOL_OPTIONS", " " + javaOptions, String::concat);
        }
        children.add(
                new Child(
                        program,
                        builder.redirectErrorStream(true).redirectOutput(log.toFile()).start(),
                        log));
        return log;
    }

    /** The process that was started last. */
    final long lastPid() {
        return children.getLast().process.pid();
    }

    /** Sends an empty line to the process that was started last. */
    final void sendLine() throws IOException {
        OutputStream input = children.getLast().process.getOutputStream();
        input.write('\n');
        input.flush();
    }

    final void awaitLine(Path log, String words) throws IOException, InterruptedException {
        await(words, 10, () -> read(log).contains(words));
    }

    final void await(String what, long everyMillis, Condition condition)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        while (!condition.holds()) {
            requireAlive();
            if (Processes.millisSince(began) > WAIT_MILLIS) {
                throw new IOException("time ran out waiting for " + what);
            }
            TimeUnit.MILLISECONDS.sleep(everyMillis);
        }
    }

    final void requireAlive() throws IOException {
        for (Child child : children) {
            if (!child.process.isAlive()) {
                String log = read(child.log);
                throw new IOException(
                        child.program
                                + " has ended:\n"
                                + log.substring(Math.max(0, log.length() - LOG_END_CHARS)));
            }
        }
    }

    static String read(Path log) throws IOException {
        return Files.readString(log, StandardCharsets.ISO_8859_1);
    }

    final String kubectl(String... args) throws IOException, InterruptedException {
        return Processes.output(kubectlCommand(args));
    }

    final List<String> kubectlCommand(String... args) {
        List<String> kubectl =
                List.of(
                        run.programs().upstream("kubectl"),
                        "--kubeconfig=" + folder.resolve("data/pki/admin.kubeconfig"),
                        "--cache-dir=" + run.work().resolve("kubectl"));
        return Processes.plus(kubectl, args);
    }

    /** Repeats a call until it succeeds, for as long as all programs are running. */
    final void awaitKubectl(String... args) throws IOException, InterruptedException {
        await(
                String.join(" ", args),
                200,
                () -> {
                    try {
                        kubectl(args);
                        return true;
                    } catch (IOException e) {
                        Progress.say("still waiting: " + e.toString().lines().toList().getLast());
                        return false;
                    }
                });
    }

    final double cpuMillis() throws IOException {
        return sum(Proc::cpuMicros) / 1e3;
    }

    final double rssMib() throws IOException {
        return sum(Proc::rssMib);
    }

    /** The JVM of our simulated nodes isn't charged to upstream. */
    private double sum(LongToDoubleFunction ofProcess) throws IOException {
        return sum(ofProcess, false);
    }

    final double sum(LongToDoubleFunction ofProcess, boolean withNodes) throws IOException {
        requireAlive();
        return children.stream()
                .filter(child -> withNodes || !child.program.equals("node"))
                .mapToDouble(child -> ofProcess.applyAsDouble(child.process.pid()))
                .sum();
    }

    /** Asks each program to stop before those that it depends on, and kills one that lingers. */
    final void stop() throws InterruptedException {
        stop(STOP_SECONDS);
    }

    final void stop(long patienceSeconds) throws InterruptedException {
        for (Child child : children.reversed()) {
            child.process.destroy();
            if (!child.process.waitFor(patienceSeconds, TimeUnit.SECONDS)) {
                Progress.say(child.program + " is slow to stop, and is killed");
                child.process.destroyForcibly().waitFor();
            }
        }
        children.clear();
    }

    /** Ends all programs as {@code kill -9} does. */
    final void kill() {
        kill(_ -> true);
    }

    final void kill(Predicate<String> programs) {
        List<Child> chosen =
                children.stream().filter(child -> programs.test(child.program)).toList();
        chosen.forEach(child -> child.process.destroyForcibly());
        chosen.forEach(child -> child.process.onExit().join());
        children.removeAll(chosen);
    }

    @Override
    public final void close() {
        kill();
    }
}
