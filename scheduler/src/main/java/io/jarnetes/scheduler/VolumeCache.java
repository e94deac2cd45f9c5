package io.jarnetes.scheduler;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.scheduler.framework.Volumes;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The objects of {@link Volumes}, including assumed ones: changes that the scheduler has decided
 * on, and that the informer hasn't shown yet. The next pod must not be given the same volume.
 * Thread-safe.
 */
final class VolumeCache {

    /** The objects of one resource. */
    private static final class Part {
        final Map<String, KubeObject> seen = new HashMap<>();
        final Map<String, KubeObject> assumed = new HashMap<>();

        /** Both together; reused until either changes. */
        @Nullable Map<String, KubeObject> copy;

        Map<String, KubeObject> copy() {
            Map<String, KubeObject> now = copy;
            if (now == null) {
                now = new HashMap<>(seen);
                now.putAll(assumed);
                copy = now;
            }
            return now;
        }
    }

    private final Map<Resource, Part> parts = new HashMap<>();
    private @Nullable Volumes snapshot;

    private Part changing(Resource resource) {
        Part part = parts.computeIfAbsent(resource, _ -> new Part());
        part.copy = null;
        snapshot = null;
        return part;
    }

    /**
     * Adds or updates an object, and ends an assumption about it. The assumed change is written on
     * condition of the old version, so it is part of this one, or will be refused.
     */
    synchronized void put(Resource resource, KubeObject object) {
        Part part = changing(resource);
        part.seen.put(object.key(), object);
        part.assumed.remove(object.key());
    }

    synchronized void remove(Resource resource, KubeObject object) {
        Part part = changing(resource);
        part.seen.remove(object.key());
        part.assumed.remove(object.key());
    }

    /** Assumes a change, unless the version that it is based on is outdated already. */
    synchronized void assume(Resource resource, KubeObject changed) {
        Part part = changing(resource);
        KubeObject seen = part.seen.get(changed.key());
        if (seen != null && seen.resourceVersion().equals(changed.resourceVersion())) {
            part.assumed.put(changed.key(), changed);
        }
    }

    /** Takes back an assumed change that wasn't written. */
    synchronized void forget(Resource resource, KubeObject changed) {
        changing(resource).assumed.remove(changed.key(), changed);
    }

    synchronized Volumes snapshot() {
        Volumes now = snapshot;
        if (now == null) {
            Map<Resource, Map<String, KubeObject>> objects = new HashMap<>();
            parts.forEach((resource, part) -> objects.put(resource, part.copy()));
            now = new Volumes(objects);
            snapshot = now;
        }
        return now;
    }
}
