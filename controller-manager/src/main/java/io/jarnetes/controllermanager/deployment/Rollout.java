package io.jarnetes.controllermanager.deployment;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.workloads.Deployment;
import io.jarnetes.kubemodel.objects.workloads.ReplicaSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * One step of a Deployment: decides what to write now, given the present state. Later steps follow
 * when the ReplicaSets report changes. The edits are also applied to this object's own copies, so
 * that the status computed at the end includes them.
 */
final class Rollout {

    private final Deployment deployment;
    private final Bounds bounds;
    private final List<ReplicaSet> old = new ArrayList<>();
    private final List<Action> actions = new ArrayList<>();
    private final DeploymentStatus status;
    private @Nullable ReplicaSet current;

    private Rollout(Deployment deployment, List<ReplicaSet> sets, Instant now) {
        this.deployment = deployment;
        this.bounds = Bounds.of(deployment);
        this.current = ReplicaSets.current(deployment, sets);
        for (ReplicaSet set : sets) {
            if (current == null || !set.uid().equals(current.uid())) {
                old.add(set);
            }
        }
        this.status = new DeploymentStatus(deployment, now);
    }

    /**
     * @param sets the ReplicaSets that the Deployment controls
     * @param oldPodsRunning whether pods of other templates still exist; Recreate waits for them
     */
    static List<Action> step(
            Deployment deployment, List<ReplicaSet> sets, boolean oldPodsRunning, Instant now) {
        Rollout rollout = new Rollout(deployment, sets, now);
        rollout.decide(oldPodsRunning);
        return rollout.actions;
    }

    /** Only the writes that give the present template its ReplicaSet and the newest revision. */
    static List<Action> recordRevision(Deployment deployment, List<ReplicaSet> sets, Instant now) {
        Rollout rollout = new Rollout(deployment, sets, now);
        ReplicaSet unused = rollout.currentOrNew();
        return rollout.actions;
    }

    private void decide(boolean oldPodsRunning) {
        if (deployment.deleting()) {
            annotateCurrent();
            status.counted(all(), current);
            finish();
            return;
        }
        status.pausedCondition();
        boolean paused = deployment.paused();
        if (paused || resized()) {
            annotateCurrent();
            resize();
            if (paused) {
                cleanUp();
            }
            status.counted(all(), current);
        } else {
            if (deployment.rolling()) {
                roll();
            } else {
                recreate(oldPodsRunning);
            }
            status.counted(all(), current);
            status.progress(all(), current);
        }
        finish();
    }

    private void finish() {
        ObjectNode edited = status.edited();
        if (edited != null) {
            actions.add(new Action.Status(edited));
        }
    }

    private List<ReplicaSet> all() {
        List<ReplicaSet> all = new ArrayList<>(old);
        if (current != null) {
            all.add(current);
        }
        return all;
    }

    /** Whether spec.replicas changed since the sets were last scaled. */
    private boolean resized() {
        for (ReplicaSet set : ReplicaSets.active(all())) {
            String desired = set.annotation(ReplicaSets.DESIRED);
            if (desired.matches("\\d{1,10}") && Long.parseLong(desired) != bounds.replicas()) {
                return true;
            }
        }
        return false;
    }

    private long nextRevision() {
        return old.stream().mapToLong(ReplicaSets::revision).max().orElse(0) + 1;
    }

    private void annotateCurrent() {
        ReplicaSet set = current;
        if (set == null) {
            return;
        }
        ObjectNode tree = set.copy();
        boolean changed = ReplicaSets.annotate(tree, deployment, nextRevision());
        int minReadySeconds = deployment.minReadySeconds();
        if (set.minReadySeconds() != minReadySeconds) {
            tree.withObjectProperty("spec").put("minReadySeconds", minReadySeconds);
            changed = true;
        }
        if (changed) {
            int size = set.replicas();
            actions.add(new Action.Update(tree, size, size));
            current = new ReplicaSet(KubeObject.of(tree));
        }
        status.revision(KubeObject.of(tree).annotation(ReplicaSets.REVISION));
        status.found(set.name());
    }

    private ReplicaSet currentOrNew() {
        annotateCurrent();
        ReplicaSet set = current;
        if (set != null) {
            return set;
        }
        long revision = nextRevision();
        ObjectNode tree = NewReplicaSet.of(deployment);
        int size = initialSize();
        tree.withObjectProperty("spec").put("replicas", size);
        boolean unused = ReplicaSets.annotate(tree, deployment, revision);
        unused = ReplicaSets.annotateSize(tree, bounds);
        actions.add(new Action.Create(tree));
        set = new ReplicaSet(KubeObject.of(tree));
        current = set;
        status.revision(Long.toString(revision));
        status.created(set.name());
        return set;
    }

    private int initialSize() {
        if (!deployment.rolling()) {
            return bounds.replicas();
        }
        int room = bounds.most() - ReplicaSets.sizes(old);
        return Math.max(0, Math.min(room, bounds.replicas()));
    }

    private void roll() {
        ReplicaSet set = currentOrNew();
        if (growCurrent(set) || shrinkOld()) {
            return;
        }
        if (status.complete()) {
            cleanUp();
        }
    }

    /** Scales the new set up towards its size, as far as the surge allows. */
    private boolean growCurrent(ReplicaSet set) {
        int size = set.replicas();
        if (size >= bounds.replicas()) {
            return size > bounds.replicas() && scale(set, bounds.replicas(), false);
        }
        int room = bounds.most() - ReplicaSets.sizes(all());
        return room > 0 && scale(set, size + Math.min(room, bounds.replicas() - size), false);
    }

    /** Scales old sets down: first by the pods that aren't available anyway, then by the others. */
    private boolean shrinkOld() {
        ReplicaSet set = current;
        List<ReplicaSet> active = ReplicaSets.active(old);
        if (active.isEmpty() || set == null) {
            return false;
        }
        // New pods that aren't available yet don't count towards the minimum.
        int missingInNew = set.replicas() - set.availableReplicas();
        int most = ReplicaSets.sizes(all()) - bounds.least() - missingInNew;
        if (most <= 0) {
            return false;
        }
        int unhealthy = 0;
        for (ReplicaSet victim : active.stream().sorted(ReplicaSets.BY_AGE).toList()) {
            int size = victim.replicas();
            int take = Math.min(most - unhealthy, size - victim.availableReplicas());
            if (take > 0 && scale(victim, size - take, false)) {
                unhealthy += take;
            }
        }
        return shrinkHealthy() + unhealthy > 0;
    }

    private int shrinkHealthy() {
        // Leaves out pods that a set was already told to remove, even if its status still counts
        // them.
        int staying =
                all().stream()
                        .mapToInt(set -> Math.min(set.replicas(), set.availableReplicas()))
                        .sum();
        int spare = staying - bounds.least();
        int taken = 0;
        for (ReplicaSet victim :
                ReplicaSets.active(old).stream().sorted(ReplicaSets.BY_AGE).toList()) {
            int size = victim.replicas();
            int take = Math.min(size, spare - taken);
            if (take > 0 && scale(victim, size - take, false)) {
                taken += take;
            }
        }
        return taken;
    }

    private void recreate(boolean oldPodsRunning) {
        annotateCurrent();
        boolean scaled = false;
        for (ReplicaSet set : ReplicaSets.active(List.copyOf(old))) {
            scaled |= scale(set, 0, false);
        }
        if (scaled || oldPodsRunning) {
            return;
        }
        ReplicaSet set = current == null ? currentOrNew() : current;
        boolean unused = scale(set, bounds.replicas(), false);
        if (status.complete()) {
            cleanUp();
        }
    }

    /** Adapts the sets to a changed spec.replicas, in proportion if several have pods. */
    private void resize() {
        List<ReplicaSet> active = ReplicaSets.active(all());
        if (active.size() <= 1) {
            ReplicaSet only = active.isEmpty() ? latest() : active.getFirst();
            if (only != null) {
                // Forced, so that an outdated annotation is corrected too: otherwise the set would
                // be resized for ever.
                boolean unused = scale(only, bounds.replicas(), resized());
            }
            return;
        }
        if (saturated()) {
            for (ReplicaSet set : ReplicaSets.active(List.copyOf(old))) {
                boolean unused = scale(set, 0, false);
            }
            return;
        }
        if (deployment.rolling()) {
            proportionally(active);
        }
    }

    private @Nullable ReplicaSet latest() {
        if (current != null) {
            return current;
        }
        return old.stream().max(ReplicaSets.BY_AGE).orElse(null);
    }

    private boolean saturated() {
        ReplicaSet set = current;
        return set != null
                && set.replicas() == bounds.replicas()
                && set.annotation(ReplicaSets.DESIRED).equals(Integer.toString(bounds.replicas()))
                && set.availableReplicas() == bounds.replicas();
    }

    private void proportionally(List<ReplicaSet> active) {
        int allowed = bounds.replicas() > 0 ? bounds.most() : 0;
        int add = allowed - ReplicaSets.sizes(active);
        // Among sets of equal size, the newest gains pods first, and the oldest loses them first.
        Comparator<ReplicaSet> age = add > 0 ? ReplicaSets.BY_AGE.reversed() : ReplicaSets.BY_AGE;
        List<ReplicaSet> sorted =
                active.stream()
                        .sorted(
                                Comparator.comparingInt((ReplicaSet s) -> -s.replicas())
                                        .thenComparing(age))
                        .toList();
        int[] sizes = new int[sorted.size()];
        int added = 0;
        for (int i = 0; i < sizes.length; i++) {
            int share = share(sorted.get(i), add, added);
            sizes[i] = sorted.get(i).replicas() + share;
            added += share;
        }
        // The largest set gets what remains after rounding.
        sizes[0] = Math.max(0, sizes[0] + add - added);
        for (int i = 0; i < sizes.length; i++) {
            boolean unused = scale(sorted.get(i), sizes[i], true);
        }
    }

    /**
     * The pods that a set gains or loses: its size changes by the same factor as the Deployment's
     * maximum.
     */
    private int share(ReplicaSet set, int add, int added) {
        int size = set.replicas();
        if (add == 0 || add == added) {
            return 0;
        }
        long wanted;
        if (bounds.replicas() == 0) {
            wanted = -size;
        } else {
            long before = ReplicaSets.revision(set.annotation(ReplicaSets.MAXIMUM));
            if (before <= 0) {
                before = deployment.currentReplicas();
            }
            wanted = before == 0 ? 0 : Math.round((double) size * bounds.most() / before) - size;
        }
        int room = add - added;
        long share = add > 0 ? Math.min(wanted, room) : Math.max(wanted, room);
        return Math.clamp(share, -size, Integer.MAX_VALUE - size);
    }

    /**
     * @param force whether to write even if only the annotations are out of date
     * @return whether the size changes
     */
    private boolean scale(ReplicaSet set, int size, boolean force) {
        int before = set.replicas();
        if (before == size && !force) {
            return false;
        }
        ObjectNode tree = set.copy();
        boolean annotated = ReplicaSets.annotateSize(tree, bounds);
        if (before == size && !annotated) {
            return false;
        }
        tree.withObjectProperty("spec").put("replicas", size);
        actions.add(new Action.Update(tree, before, size));
        replace(set, new ReplicaSet(KubeObject.of(tree)));
        return before != size;
    }

    private void replace(ReplicaSet before, ReplicaSet after) {
        if (current != null && current.name().equals(before.name())) {
            current = after;
            return;
        }
        old.replaceAll(set -> set.name().equals(before.name()) ? after : set);
    }

    /** Deletes the oldest empty sets that exceed spec.revisionHistoryLimit. */
    private void cleanUp() {
        if (!deployment.limitsHistory()) {
            return;
        }
        List<ReplicaSet> alive =
                old.stream()
                        .filter(set -> !set.deleting())
                        .sorted(
                                Comparator.comparingLong((ReplicaSet s) -> ReplicaSets.revision(s))
                                        .thenComparing(ReplicaSets.BY_AGE))
                        .toList();
        int excess = alive.size() - deployment.revisionHistoryLimit();
        for (int i = 0; i < excess; i++) {
            ReplicaSet set = alive.get(i);
            if (set.replicas() == 0
                    && set.currentReplicas() == 0
                    && set.generation() <= set.observedGeneration()) {
                actions.add(new Action.Delete(set));
            }
        }
    }
}
