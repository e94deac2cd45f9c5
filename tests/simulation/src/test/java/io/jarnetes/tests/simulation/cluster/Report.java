package io.jarnetes.tests.simulation.cluster;

import io.jarnetes.tests.simulation.cluster.checks.Happening;
import java.util.Map;

/**
 * The results of a run, with types that {@link PatchedClasses} shares between all loaders.
 *
 * @param members the initial members
 * @param events the events that watchers received
 * @param healed whether the cluster recovered in the final calm phase; false only for runs in which
 *     it needn't
 * @param leaders the number of terms with a leader
 * @param oldTermCommits how often a leader committed an entry of an older term by counting copies,
 *     which Raft §5.4.2 forbids
 * @param happenings the count of each event that happened
 * @param trace a hash of the whole run
 */
public record Report(
        int members,
        long simulatedMicros,
        long steps,
        int writes,
        int reads,
        long events,
        boolean healed,
        int leaders,
        int oldTermCommits,
        Map<Happening, Long> happenings,
        long trace) {}
