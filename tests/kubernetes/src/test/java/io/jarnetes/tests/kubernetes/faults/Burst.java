package io.jarnetes.tests.kubernetes.faults;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.jarnetes.tests.kubernetes.faults.Fault.Target;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

/**
 * Some faults that overlap. Most that harm a member strike the same machine, so that the majority
 * goes on and the clients have to find it. The others may cost the quorum.
 */
final class Burst {
    private static final int MOST_FAULTS = 14;
    private static final int LAST_BEGIN_MILLIS = 4_000;

    /** A few faults last long enough for Leases to expire and connections to be given up. */
    private static final int LONG_FAULT_MILLIS = 18_000;

    private record Planned(Fault fault, Target target, int beginMillis, int endMillis) {}

    private record Step(int millis, Runnable action) {}

    private final List<Planned> faults = new ArrayList<>();

    Burst(Installation cluster, int atMost, Random random) {
        List<Machine> machines = cluster.machines();
        int victim = random.nextInt(machines.size());
        int size = Math.min(atMost, random.nextInt(2, MOST_FAULTS + 1));
        while (faults.size() < size) {
            Fault fault = kind(random);
            int at = random.nextInt(8) == 0 ? random.nextInt(machines.size()) : victim;
            Machine machine = machines.get(at);
            Machine other = machines.get((at + random.nextInt(1, 3)) % machines.size());
            List<Program> components = cluster.components();
            Program program =
                    random.nextInt(3) == 0
                            ? cluster.member(machine)
                            : components.get(random.nextInt(components.size()));
            int begin = random.nextInt(LAST_BEGIN_MILLIS);
            int length = random.nextInt(40) == 0 ? LONG_FAULT_MILLIS : random.nextInt(500, 5_000);
            if (!fault.hitsProgram() || !hits(program)) {
                Target target = new Target(machine, other, program);
                faults.add(new Planned(fault, target, begin, begin + length));
            }
        }
    }

    /** Half of the faults are in the network, and half hit a program. */
    private static Fault kind(Random random) {
        boolean program = random.nextBoolean();
        Fault fault;
        do {
            fault = Fault.values()[random.nextInt(Fault.values().length)];
        } while (fault.hitsProgram() != program);
        return fault;
    }

    private boolean hits(Program program) {
        return faults.stream()
                .anyMatch(
                        each -> each.fault.hitsProgram() && each.target.program().equals(program));
    }

    int size() {
        return faults.size();
    }

    /** Returns when the last fault has ended. */
    void play(Tally tally) {
        PriorityQueue<Step> steps = new PriorityQueue<>(Comparator.comparingInt(Step::millis));
        for (Planned each : faults) {
            Runnable begin =
                    () -> steps.add(new Step(each.endMillis, each.fault.begin(each.target)));
            steps.add(new Step(each.beginMillis, begin));
            tally.add("faults: " + each.fault, 1);
        }
        long began = System.nanoTime();
        for (Step step = steps.poll(); step != null; step = steps.poll()) {
            long due = began + MILLISECONDS.toNanos(step.millis);
            while (due - System.nanoTime() > 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            step.action.run();
        }
    }
}
