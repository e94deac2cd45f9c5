package io.jarnetes.tests.kubernetes.faults;

import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** One run of {@link ControlPlaneFaultsTest}: the start, and the rounds with their checks. */
final class Trial {
    /** The number of faults in a round. */
    private static final int ROUND = 50;

    private final Installation cluster;
    private final Random random;
    private final Tally tally = new Tally();

    private Trial(Installation cluster, Random random) {
        this.cluster = cluster;
        this.random = random;
    }

    /** The arguments are the folder for logs, the seed, the number of faults, and the programs. */
    static void main(String[] args) {
        Thread.ofPlatform().daemon().start(Trial::endWithTheTest);
        Thread.setDefaultUncaughtExceptionHandler((_, failure) -> fail(failure));
        try {
            Path logs = Path.of(args[0]);
            // Data and keys are in memory, and vanish with the namespace.
            Path data = Files.createDirectory(logs.resolve("data"));
            Tools.of(Map.of()).ok("mount -t tmpfs none '" + data + "'");
            long seed = Long.parseLong(args[1]);
            Programs programs = Programs.of(args[3], data);
            Installation cluster = new Installation(programs, 2 + (int) (seed & 1), data, logs);
            new Trial(cluster, new Random(seed)).run(Integer.parseInt(args[2]), programs);
        } catch (IOException | ClassNotFoundException e) {
            fail(e);
        }
        Runtime.getRuntime().halt(0);
    }

    private void run(int faults, Programs programs) throws IOException {
        Workloads workloads = new Workloads(cluster, random.nextLong());
        Holders holders = programs.safetyOnly() ? null : new Holders(cluster, programs);
        for (int left = faults; left > 0; left -= ROUND) {
            int count = Math.min(left, ROUND);
            if (holders == null) {
                mixFaults(count, workloads);
            } else {
                int losses = Math.min(count, LostMember.FAULTS.size());
                int restarts = Math.min(count - losses, cluster.machines().size());
                restartMembers(restarts);
                mixFaults(count - losses - restarts, workloads);
                holders.check(tally);
                loseMembers(losses);
                holders.check(tally);
            }
            Timeline.note("passed: " + tally);
        }
    }

    /** So every holder loses its connection and its token, whichever member it has chosen. */
    private void restartMembers(int count) {
        for (Machine machine : cluster.machines().subList(0, count)) {
            Fault.KILL.begin(new Fault.Target(machine, machine, cluster.member(machine))).run();
            tally.add("faults: " + Fault.KILL, 1);
            cluster.awaitHealth();
        }
    }

    private void mixFaults(int count, Workloads workloads) throws IOException {
        Load load = new Load(cluster, random.nextLong());
        load.awaitProgress();
        List<Loop> users = workloads.change(tally);
        for (int left = count; left > 0; ) {
            Burst burst = new Burst(cluster, left, random);
            burst.play(tally);
            left -= burst.size();
            load.awaitProgress();
        }
        users.forEach(Loop::stop);
        cluster.awaitHealth();
        load.verify(tally);
        Settled.await(cluster);
    }

    private void loseMembers(int count) throws IOException {
        Load load = new Load(cluster, random.nextLong());
        for (Fault fault : LostMember.FAULTS.subList(0, count)) {
            LostMember.check(cluster, fault, load, random);
            tally.add("faults: one lost member", 1);
        }
        cluster.awaitHealth();
        load.verify(tally);
    }

    /** The test holds the other end of standard input, which closes even if it is killed. */
    private static void endWithTheTest() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            fail(e);
        }
        Runtime.getRuntime().halt(1);
    }

    /** A failure in any thread ends the trial. */
    private static void fail(Throwable failure) {
        Timeline.note("failed");
        failure.printStackTrace(System.out);
        Runtime.getRuntime().halt(1);
    }
}
