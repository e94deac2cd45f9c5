package io.jarnetes.challenges.running;

import io.jarnetes.cluster.directory.StateFile;
import io.jarnetes.cluster.state.ComponentStatus;
import io.jarnetes.cluster.state.MemberList;
import io.jarnetes.cluster.text.StartProgress;
import io.jarnetes.cluster.timeout.ProgressTimeout;
import io.jarnetes.cluster.up.ReadyWait;
import io.jarnetes.cluster.up.StallWatch;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Finds the moment at which a cluster that is broken on purpose has come as far as it can. The
 * start of a challenge ends then, because readiness may never come.
 */
final class Settling implements StartProgress {

    private static final Duration POLL = Duration.ofMillis(50);

    /** How long to keep waiting when the next component is known to be down. */
    private static final Duration BLOCKED_LIMIT = Duration.ofSeconds(1);

    private static final Duration QUIET_LIMIT = Duration.ofSeconds(3);

    /** Long enough for a few split votes. */
    private static final Duration ELECTION_LIMIT = Duration.ofSeconds(8);

    private static final String ETCD = "etcd";
    private static final String API_SERVER = "kube-apiserver";
    private static final List<String> ORDER =
            List.of(ETCD, API_SERVER, "kube-controller-manager", "kube-scheduler");

    private final Set<String> passed = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> earlierRestarts = new HashMap<>();
    private final ReadyWait ready;
    private final StartProgress shown;

    Settling(ReadyWait ready, StartProgress shown) {
        this.ready = ready;
        this.shown = shown;
        ready.components()
                .statuses()
                .forEach(each -> earlierRestarts.put(each.name(), each.restarts()));
    }

    /**
     * @param afterReady waits for more if the cluster becomes ready, until its argument completes
     */
    void await(
            Instant launched,
            CompletableFuture<Void> stop,
            Consumer<CompletableFuture<Void>> afterReady) {
        CompletableFuture<Void> over = stop.copy();
        Thread.ofPlatform().name("settling").daemon().start(() -> watch(over));
        try {
            if (ready.await(launched, over, this, _ -> over.complete(null))) {
                afterReady.accept(over);
            }
        } finally {
            over.complete(null);
        }
    }

    private void watch(CompletableFuture<Void> over) {
        Map<Duration, ProgressTimeout> timeouts = new HashMap<>();
        try {
            boolean timeLeft = true;
            while (timeLeft && !over.isDone()) {
                timeLeft = timeouts.computeIfAbsent(limit(), this::newTimeout).pause(POLL);
            }
        } finally {
            over.complete(null);
        }
    }

    private ProgressTimeout newTimeout(Duration limit) {
        return new ProgressTimeout(limit, () -> progress(limit));
    }

    private long progress(Duration limit) {
        // Without an API server nothing else comes up, however many classes are still loaded.
        if (limit.equals(BLOCKED_LIMIT) && !passed.contains(API_SERVER)) {
            return passed.size();
        }
        return passed.size() + StallWatch.loadedClasses() / StallWatch.CLASSES_OF_PROGRESS;
    }

    private Duration limit() {
        String awaited =
                ORDER.stream().filter(name -> !passed.contains(name)).findFirst().orElse("");
        if (awaited.equals(ETCD)) {
            return hasMajority() ? ELECTION_LIMIT : BLOCKED_LIMIT;
        }
        return awaited.isEmpty() || runs(awaited) ? QUIET_LIMIT : BLOCKED_LIMIT;
    }

    private boolean hasMajority() {
        List<String> voters = ready.lines().voters();
        return MemberList.isQuorum(
                voters.stream().filter(this::runs).count(),
                voters.size()
                        + StateFile.read(ready.directory().path()).members().unstartedVoters());
    }

    private boolean runs(String name) {
        return ready.components().statuses().stream()
                .filter(status -> status.name().equals(name))
                .filter(status -> status.restarts() <= earlierRestarts.getOrDefault(name, 0))
                .anyMatch(status -> status.state() == ComponentStatus.State.RUNNING);
    }

    @Override
    public void up(String what, String detail) {
        passed.add(what);
        shown.up(what, detail);
    }
}
