package io.jarnetes.controllermanager.framework;

import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks the creations and deletions of a controller until its informer shows them. Until then the
 * informer's objects can't be counted correctly, so the controller neither creates nor deletes
 * more. A write that never shows up is forgotten after five minutes.
 */
public final class OwnWrites {

    private static final Duration LIMIT = Duration.ofMinutes(5);

    private record Write(
            String objectKey, String uid, String version, boolean deleted, Instant at) {}

    private final Informer informer;
    private final Clock clock;

    /** A list is only touched inside the atomic operations of the map. */
    private final Map<String, List<Write>> writes = new ConcurrentHashMap<>();

    /**
     * @param clock to measure durations by
     */
    public OwnWrites(Informer informer, Clock clock) {
        this.informer = informer;
        this.clock = clock;
    }

    /**
     * @param key of the owner
     * @param object the server's answer
     */
    public void created(String key, KubeObject object) {
        add(key, object, object.resourceVersion(), false);
    }

    /**
     * @param answer the server's answer
     */
    public void deleted(String key, KubeObject object, KubeObject answer) {
        add(key, object, answer.resourceVersion(), true);
    }

    private void add(String key, KubeObject object, String version, boolean deleted) {
        Write write = new Write(object.key(), object.uid(), version, deleted, clock.instant());
        writes.compute(
                key,
                (k, before) -> {
                    List<Write> all = before == null ? new ArrayList<>() : before;
                    all.add(write);
                    return all;
                });
    }

    /**
     * Whether the informer shows all creations and deletions for this owner. Ask this before
     * reading the informer's objects: then they are new enough.
     */
    public boolean settled(String key) {
        return writes.computeIfPresent(
                        key,
                        (k, open) -> {
                            open.removeIf(this::shown);
                            return open.isEmpty() ? null : open;
                        })
                == null;
    }

    private boolean shown(Write write) {
        if (write.at().plus(LIMIT).isBefore(clock.instant())) {
            return true;
        }
        KubeObject now = informer.get(write.objectKey()).orElse(null);
        boolean there = now != null && now.uid().equals(write.uid());
        if (write.deleted()) {
            return !there
                    || now == null
                    || now.deleting()
                    // The object exists again, because somebody restored it in etcd.
                    || !write.version().isEmpty() && now.newerThan(write.version());
        }
        return there || informer.reached(write.version());
    }

    public void forget(String key) {
        writes.remove(key);
    }
}
