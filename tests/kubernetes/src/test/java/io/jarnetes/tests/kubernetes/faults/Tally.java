package io.jarnetes.tests.kubernetes.faults;

import java.util.Map;
import java.util.TreeMap;

/** Counts what a trial has done and checked. Thread-safe. */
final class Tally {
    private final Map<String, Long> counts = new TreeMap<>();

    synchronized void add(String what, long count) {
        counts.merge(what, count, Long::sum);
    }

    @Override
    public synchronized String toString() {
        return counts.toString();
    }
}
