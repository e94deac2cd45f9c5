package io.jarnetes.testing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The cluster that an annotation asks for. It starts when it is first needed, so a class that is
 * skipped starts none.
 */
final class LazyCluster {

    /** This isn't in JUnit's store, because a static initialiser runs before we see that store. */
    private static final Map<ClusterSettings, LazyCluster> SHARED = new HashMap<>();

    private final ClusterSettings settings;
    private final boolean exclusive;
    private volatile @Nullable JarnetesCluster cluster;

    /** Why there is no cluster. A start that has failed isn't repeated for each class. */
    private @Nullable RuntimeException failure;

    /** Guarded by {@link #SHARED}. */
    private int holders;

    private LazyCluster(ClusterSettings settings, boolean exclusive) {
        this.settings = settings;
        this.exclusive = exclusive;
    }

    /** The shared cluster with these settings, or a new one if it is to be exclusive. */
    static LazyCluster of(JarnetesTest annotation) {
        if (annotation.exclusive()) {
            return new LazyCluster(settings(annotation), true);
        }
        synchronized (SHARED) {
            return SHARED.computeIfAbsent(settings(annotation), key -> new LazyCluster(key, false));
        }
    }

    static ClusterSettings settings(JarnetesTest annotation) {
        return new ClusterSettings(
                annotation.members(),
                annotation.nodes(),
                annotation.apiOnly(),
                annotation.checkPods(),
                List.of(annotation.load()),
                List.of(annotation.flags()));
    }

    boolean isExclusive() {
        return exclusive;
    }

    boolean fits(JarnetesTest annotation) {
        return exclusive == annotation.exclusive() && settings.equals(settings(annotation));
    }

    /** Starts the cluster unless it runs, and waits until it is ready. */
    synchronized JarnetesCluster get() {
        if (failure != null) {
            throw failure;
        }
        JarnetesCluster started = cluster;
        if (started == null) {
            try {
                started = ClusterStart.start(settings);
            } catch (RuntimeException e) {
                failure = e;
                throw e;
            }
            if (!exclusive) {
                started.share();
            }
            cluster = started;
        }
        return started;
    }

    /** The cluster if it is ready. Never waits. */
    Optional<JarnetesCluster> running() {
        return Optional.ofNullable(cluster);
    }

    /** Leaves the running cluster alone; the next {@link #get} starts another. */
    synchronized void abandon() {
        cluster = null;
    }

    /** Counts a run or a class that uses the cluster. One that nobody holds ends with the JVM. */
    void hold() {
        synchronized (SHARED) {
            holders++;
        }
    }

    /** Stops the cluster for good if this was its last holder. */
    void release() {
        synchronized (SHARED) {
            if (--holders > 0) {
                return;
            }
            SHARED.remove(settings, this);
        }
        synchronized (this) {
            failure = new JarnetesException("the cluster has ended with its test class or run");
            running().ifPresent(JarnetesCluster::dispose);
            cluster = null;
        }
    }
}
