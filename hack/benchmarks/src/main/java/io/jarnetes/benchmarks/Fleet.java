package io.jarnetes.benchmarks;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.jarnetes.base.FreePorts;
import io.jarnetes.benchmarks.measure.Contender;
import io.jarnetes.benchmarks.measure.Proc;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.MaintenanceGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.StatusRequest;
import io.jarnetes.etcd.proto.etcdserverpb.StatusResponse;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The members of one cluster, as processes on this machine. */
final class Fleet implements AutoCloseable {
    private static final long READY_SECONDS = 120;
    private static final long TRY_MILLIS = 5;
    private static final long STOP_SECONDS = 20;

    private final Contender contender;
    private final Path work;
    private final EventLoopGroup loops;
    private final List<String> flags;
    private final List<Integer> clientPorts;
    private final List<Integer> peerPorts;
    private final List<@Nullable Process> processes = new ArrayList<>();
    private final boolean together;
    private long launchedNanos;

    /**
     * A cluster whose members aren't started yet.
     *
     * @param ports the client ports of all members, then their peer ports
     */
    Fleet(
            Contender contender,
            Path work,
            List<Integer> ports,
            boolean together,
            EventLoopGroup loops,
            List<String> flags) {
        this.contender = contender;
        this.work = work;
        this.loops = loops;
        this.flags = flags;
        this.together = together;
        int members = ports.size() / 2;
        clientPorts = ports.subList(0, members);
        peerPorts = ports.subList(members, 2 * members);
        processes.addAll(Collections.nCopies(together ? 0 : members, null));
    }

    /** Starts a process for each member and waits until the cluster accepts puts. */
    static Fleet start(
            Contender contender, Path work, int members, EventLoopGroup loops, List<String> flags)
            throws IOException, InterruptedException {
        Fleet fleet = launchAll(contender, work, members, loops, flags);
        fleet.awaitPut();
        return fleet;
    }

    /** Starts a process for each member without waiting. */
    static Fleet launchAll(
            Contender contender, Path work, int members, EventLoopGroup loops, List<String> flags)
            throws IOException {
        Fleet fleet = new Fleet(contender, work, FreePorts.take(2 * members), false, loops, flags);
        for (int i = 0; i < members; i++) {
            fleet.launch(i);
        }
        return fleet;
    }

    /** Starts a single process that runs all members ({@link Members}). */
    static Fleet startTogether(
            Contender contender, Path work, int members, EventLoopGroup loops, List<String> flags)
            throws IOException, InterruptedException {
        Fleet fleet = new Fleet(contender, work, FreePorts.take(2 * members), true, loops, flags);
        List<String> words = new ArrayList<>(contender.command());
        for (int i = 0; i < members; i++) {
            words.add(Members.SEPARATOR);
            words.addAll(fleet.arguments(i));
        }
        fleet.processes.add(fleet.spawn(words, "all"));
        fleet.awaitPut();
        return fleet;
    }

    private List<String> arguments(int member) {
        String client = "http://127.0.0.1:" + clientPorts.get(member);
        String peer = "http://127.0.0.1:" + peerPorts.get(member);
        String all =
                IntStream.range(0, peerPorts.size())
                        .mapToObj(i -> "m" + i + "=http://127.0.0.1:" + peerPorts.get(i))
                        .collect(Collectors.joining(","));
        List<String> words =
                new ArrayList<>(
                        List.of(
                                "--name=m" + member,
                                "--data-dir=" + directory(member),
                                "--listen-client-urls=" + client,
                                "--advertise-client-urls=" + client,
                                "--listen-peer-urls=" + peer,
                                "--initial-advertise-peer-urls=" + peer,
                                "--initial-cluster=" + all,
                                "--log-level=error"));
        words.addAll(flags);
        return words;
    }

    Path directory(int member) {
        return work.resolve("m" + member);
    }

    /** Starts a member that isn't running. */
    void launch(int member) throws IOException {
        launch(member, contender);
    }

    void launch(int member, Contender program) throws IOException {
        List<String> words = new ArrayList<>(program.command());
        words.addAll(arguments(member));
        launchedNanos = System.nanoTime();
        processes.set(member, spawn(words, "m" + member));
    }

    /** When the last member was started, by {@link System#nanoTime}. */
    long launchedNanos() {
        return launchedNanos;
    }

    private Process spawn(List<String> words, String name) throws IOException {
        Files.createDirectories(work);
        return new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(work.resolve(name + ".log").toFile()))
                .start();
    }

    Contender contender() {
        return contender;
    }

    List<Integer> ports() {
        return clientPorts;
    }

    /** The members' client URLs, separated by commas. */
    String endpoints() {
        return clientPorts.stream()
                .map(port -> "http://127.0.0.1:" + port)
                .collect(Collectors.joining(","));
    }

    Connections connect(int count) {
        return new Connections(loops, clientPorts, count);
    }

    /** The CPU time of all processes since their start. */
    double cpuMicros() {
        return running().stream().mapToDouble(p -> Proc.cpuMicros(p.pid())).sum();
    }

    List<Long> pids() {
        return running().stream().map(Process::pid).toList();
    }

    double rssMib() {
        return running().stream().mapToDouble(p -> Proc.rssMib(p.pid())).sum();
    }

    private List<Process> running() {
        List<Process> running = new ArrayList<>();
        for (Process process : processes) {
            if (process != null) {
                running.add(process);
            }
        }
        return running;
    }

    /** Waits until every member has answered a put. */
    void awaitPut() throws InterruptedException {
        for (int i = 0; i < clientPorts.size(); i++) {
            try (Connections one = new Connections(loops, List.of(clientPorts.get(i)), 1)) {
                awaitPut(one.get(0));
            }
        }
    }

    private void awaitPut(ManagedChannel channel) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(READY_SECONDS);
        SplittableRandom random = new SplittableRandom();
        while (true) {
            try {
                channel.resetConnectBackoff();
                var put = Workload.put(Workload.key(random), Workload.value(random, 8));
                KVGrpc.newBlockingStub(channel).withDeadlineAfter(10, TimeUnit.SECONDS).put(put);
                return;
            } catch (StatusRuntimeException e) {
                requireAlive();
                if (System.nanoTime() > deadline) {
                    throw new IllegalStateException(
                            contender.name() + " doesn't accept puts; see " + work + "/*.log", e);
                }
                TimeUnit.MILLISECONDS.sleep(TRY_MILLIS);
            }
        }
    }

    void requireAlive() {
        for (Process process : running()) {
            if (!process.isAlive()) {
                throw new IllegalStateException(
                        contender.name()
                                + " ended with status "
                                + process.exitValue()
                                + "; see "
                                + work
                                + "/*.log");
            }
        }
    }

    /** The index of the leader. */
    int leader() throws InterruptedException {
        try (Connections all = connect(clientPorts.size())) {
            for (int i = 0; i < all.size(); i++) {
                StatusResponse status =
                        MaintenanceGrpc.newBlockingStub(all.get(i))
                                .withDeadlineAfter(10, TimeUnit.SECONDS)
                                .status(StatusRequest.getDefaultInstance());
                if (status.getHeader().getMemberId() == status.getLeader()) {
                    return i;
                }
            }
        }
        throw new IllegalStateException("no member leads");
    }

    /** Makes a call to one member that may take long. */
    <T> T ask(int member, Function<ManagedChannel, T> question) throws InterruptedException {
        try (Connections one = new Connections(loops, List.of(clientPorts.get(member)), 1)) {
            return question.apply(one.get(0));
        }
    }

    /** Kills a member as {@code kill -9} does. */
    void kill(int member) throws InterruptedException {
        Process process = processes.get(member);
        if (process != null) {
            process.destroyForcibly().waitFor();
            processes.set(member, null);
        }
    }

    /** Stops all members gracefully, and keeps their directories. */
    void stop() throws InterruptedException {
        running().forEach(Process::destroy);
        for (Process process : running()) {
            if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
            }
        }
        if (!together) {
            processes.replaceAll(p -> null);
        } else {
            processes.clear();
        }
    }

    /** Kills all members that are still running. */
    @Override
    public void close() throws InterruptedException {
        for (Process process : running()) {
            process.destroyForcibly().waitFor();
        }
        processes.clear();
    }
}
