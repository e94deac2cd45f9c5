package io.jarnetes.controllermanager.statefulset;

import io.jarnetes.controllermanager.framework.Revisions;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.workloads.StatefulSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides the next step of a StatefulSet: which ordinals to create, which pods to delete, and the
 * set's status.
 */
final class StatefulPlan {

    /**
     * A pod to create.
     *
     * @param current whether it gets the template of the current revision instead of the update's
     */
    record Creation(int ordinal, boolean current) {}

    /**
     * What to do now; the rest follows in later steps.
     *
     * @param repair pods whose claims and labels need checking
     * @param excess superfluous pods, whose claims need checking
     */
    record Decision(
            List<Creation> create,
            List<Pod> repair,
            List<Pod> excess,
            List<Pod> delete,
            ObjectNode status) {}

    /** At most this many pods are created in one step. */
    private static final int BURST_REPLICAS = 500;

    private static final Pattern ORDINAL = Pattern.compile("0|[1-9]\\d{0,9}");

    private final StatefulSet set;
    private final Instant now;
    private final String currentName;
    private final String updateName;
    private final int collisions;
    private final TreeMap<Integer, Pod> pods = new TreeMap<>();
    private final List<Creation> create = new ArrayList<>();
    private final List<Pod> repair = new ArrayList<>();
    private final List<Pod> excess = new ArrayList<>();
    private final List<Pod> delete = new ArrayList<>();

    /** How many pods of the current revision this step of an update deletes. */
    private int leaving;

    /**
     * @param owned the pods of the set
     * @param currentName the revision that pods had before an update
     * @param updateName the revision of the present template
     */
    StatefulPlan(
            StatefulSet set,
            List<Pod> owned,
            String currentName,
            String updateName,
            int collisions,
            Instant now) {
        this.set = set;
        this.now = now;
        this.currentName = currentName;
        this.updateName = updateName;
        this.collisions = collisions;
        for (Pod pod : owned) {
            int ordinal = ordinal(set, pod.name());
            if (ordinal >= 0) {
                pods.put(ordinal, pod);
            }
        }
    }

    /** The ordinal in a pod's name; -1 if the pod isn't part of the set. */
    static int ordinal(KubeObject set, String name) {
        String prefix = set.name() + "-";
        if (!name.startsWith(prefix)) {
            return -1;
        }
        String number = name.substring(prefix.length());
        long ordinal = ORDINAL.matcher(number).matches() ? Long.parseLong(number) : -1;
        return ordinal > Integer.MAX_VALUE ? -1 : (int) ordinal;
    }

    private int start() {
        return set.firstOrdinal();
    }

    private int end() {
        return Math.clamp((long) start() + set.replicas(), 0, Integer.MAX_VALUE);
    }

    boolean wanted(int ordinal) {
        return ordinal >= start() && ordinal < end();
    }

    Decision decide() {
        if (!set.deleting() && fill() && condemn() && set.rolling()) {
            update();
        }
        return new Decision(create, repair, excess, delete, status());
    }

    private boolean available(Pod pod) {
        return pod.available(set.minReadySeconds(), now);
    }

    private boolean healthy(@Nullable Pod pod) {
        return pod != null && !pod.deleting() && available(pod);
    }

    /**
     * Creates missing pods, starting with the lowest ordinal.
     *
     * @return whether to continue with the next kind of work; an ordered set does so only if all
     *     pods are healthy
     */
    private boolean fill() {
        for (int i = start(); i < end(); i++) {
            Pod pod = pods.get(i);
            if (pod == null) {
                create.add(new Creation(i, currentFor(i)));
            } else if (!pod.finished()) {
                repair.add(pod);
            } else if (!pod.deleting()) {
                delete.add(pod);
            }
            boolean well = healthy(pod) && pod != null && !pod.finished();
            if (set.ordered() ? !well : create.size() == BURST_REPLICAS) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether a new pod gets the old template: below the partition, all pods keep it. Without a
     * partition, those do that the update hasn't reached yet.
     */
    private boolean currentFor(int ordinal) {
        int kept = set.lacksPartition() ? set.currentReplicas() : set.partition();
        return !currentName.equals(updateName) && set.rolling() && ordinal - start() < kept;
    }

    /** Deletes superfluous pods, starting with the highest ordinal. */
    private boolean condemn() {
        for (Map.Entry<Integer, Pod> entry : pods.descendingMap().entrySet()) {
            if (!wanted(entry.getKey())) {
                excess.add(entry.getValue());
            }
        }
        // Of several unhealthy pods, delete the one with the lowest ordinal first: the others may
        // be waiting for it.
        Pod unwell = null;
        for (Pod pod : excess) {
            unwell = healthy(pod) ? unwell : pod;
        }
        for (Pod pod : excess) {
            if (!pod.deleting()) {
                if (set.ordered() && !available(pod) && pod != unwell) {
                    return false;
                }
                delete.add(pod);
            }
            if (set.ordered()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Deletes pods with an old template, going from the highest ordinal down to the partition, as
     * far as maxUnavailable allows. Pods that are unavailable anyway are all replaced at once. An
     * ordered set has none of those when it gets here.
     */
    private void update() {
        Map<Integer, Pod> present = pods.subMap(start(), true, end(), false).descendingMap();
        long unavailable =
                end() - start() - present.values().stream().filter(this::healthy).count();
        long allowed = set.maxUnavailable() - unavailable;
        for (Map.Entry<Integer, Pod> entry : present.entrySet()) {
            Pod pod = entry.getValue();
            if (entry.getKey() - start() < set.partition()
                    || pod.deleting()
                    || pod.label(Revisions.HASH_LABEL).equals(updateName)
                    || (healthy(pod) && allowed <= 0)) {
                continue;
            }
            allowed -= healthy(pod) ? 1 : 0;
            leaving++;
            if (!delete.contains(pod)) {
                delete.add(pod);
            }
        }
    }

    private ObjectNode status() {
        ObjectNode status = set.copyOfStatus();
        int ready = 0;
        int available = 0;
        int current = -leaving;
        int updated = 0;
        for (Pod pod : pods.values()) {
            if (pod.running() && pod.ready()) {
                ready++;
                available += available(pod) ? 1 : 0;
            }
            if (!pod.deleting()) {
                String revision = pod.label(Revisions.HASH_LABEL);
                current += revision.equals(currentName) ? 1 : 0;
                updated += revision.equals(updateName) ? 1 : 0;
            }
        }
        int wanted = end() - start();
        boolean complete = updated == wanted && ready == wanted && pods.size() == wanted;
        status.put("observedGeneration", set.generation());
        status.put("replicas", pods.size());
        Trees.putCount(status, "readyReplicas", ready);
        status.put("availableReplicas", available);
        Trees.putCount(status, "updatedReplicas", updated);
        Trees.putCount(status, "currentReplicas", complete ? updated : Math.max(0, current));
        status.put("updateRevision", updateName);
        status.put("currentRevision", complete ? updateName : currentName);
        status.put("collisionCount", collisions);
        return status;
    }
}
