package io.jarnetes.controllermanager.garbage;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.OwnerReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Who owns whom. Nodes are found by UID, but a reference is valid only if it also matches the
 * owner's apiVersion, kind, name and namespace; a dependent with a wrong reference is checked
 * again. An owner that no informer has shown yet is a virtual node in the graph until it is seen or
 * turns out to be absent. Thread-safe: every call is atomic.
 */
final class Graph {

    static final String ORPHAN = "orphan";
    static final String FOREGROUND = "foregroundDeletion";

    /**
     * An owner that waits for at most this many dependents is checked whenever one is deleted. With
     * more, checks are delayed and merged, because each reads all dependents.
     */
    static final int FEW_DEPENDENTS = 500;

    /**
     * One object.
     *
     * @param virtual known from an owner reference only
     * @param beingDeleted whether it has a deletionTimestamp
     * @param waiting whether it waits for its dependents to go (foreground)
     */
    record Node(
            String apiVersion,
            String kind,
            String namespace,
            String name,
            String uid,
            List<OwnerReference> owners,
            boolean virtual,
            boolean beingDeleted,
            boolean waiting) {

        Node {
            owners = List.copyOf(owners);
        }

        /** The same object without a namespace, for a kind that turns out to be cluster-scoped. */
        Node clusterScoped() {
            return new Node(
                    apiVersion, kind, "", name, uid, owners, virtual, beingDeleted, waiting);
        }

        /** Whether a dependent's reference matches this object in all fields, not only by UID. */
        private boolean namedBy(OwnerReference reference, Node dependent) {
            return reference.uid().equals(uid)
                    && reference.apiVersion().equals(apiVersion)
                    && reference.kind().equals(kind)
                    && reference.name().equals(name)
                    && !isElsewhere(dependent);
        }

        /** A namespaced object can only own objects in its own namespace. */
        private boolean isElsewhere(Node dependent) {
            return !namespace.isEmpty() && !namespace.equals(dependent.namespace());
        }
    }

    /** A dependent and its reference to an owner that lives in another namespace. */
    record Misplaced(Node dependent, OwnerReference reference) {}

    /**
     * The work that follows from a change.
     *
     * @param check UIDs that may have to be deleted, or that wait for dependents
     * @param checkLater the same, but after a delay: virtual nodes whose references may be wrong,
     *     and owners that still wait for many dependents
     * @param orphan UIDs whose dependents are to be orphaned
     * @param misplaced invalid references, to be reported as events
     */
    record Work(
            Set<String> check,
            Set<String> checkLater,
            Set<String> orphan,
            List<Misplaced> misplaced) {

        static Work none() {
            return new Work(
                    new LinkedHashSet<>(),
                    new LinkedHashSet<>(),
                    new LinkedHashSet<>(),
                    new ArrayList<>());
        }
    }

    private final Map<String, Node> nodes = new HashMap<>();
    private final Map<String, Set<String>> dependents = new HashMap<>();

    /** Records the present state of an object. */
    synchronized Work observe(KubeObject object) {
        Work work = Work.none();
        Node before = nodes.get(object.uid());
        Node now = node(object);
        nodes.put(now.uid(), now);
        if (before != null && before.virtual()) {
            checkReferences(now, work);
        }
        link(before, now, work);
        boolean knownWaiting = before != null && before.waiting();
        if (now.beingDeleted() && object.finalizers().contains(ORPHAN)) {
            work.orphan().add(now.uid());
        }
        if (now.waiting() && !knownWaiting) {
            work.check().addAll(dependents.getOrDefault(now.uid(), Set.of()));
            work.check().add(now.uid());
        }
        return work;
    }

    /** Has those dependents of a newly seen owner checked whose references don't match it. */
    private void checkReferences(Node owner, Work work) {
        for (Node dependent : dependents(owner.uid())) {
            for (OwnerReference reference : dependent.owners()) {
                if (reference.uid().equals(owner.uid()) && !owner.namedBy(reference, dependent)) {
                    checkReferences(owner, dependent, reference, work);
                }
            }
        }
    }

    private static void checkReferences(
            Node owner, Node dependent, OwnerReference reference, Work work) {
        work.check().add(dependent.uid());
        if (!owner.virtual() && owner.isElsewhere(dependent)) {
            work.misplaced().add(new Misplaced(dependent, reference));
        }
    }

    private static Node node(KubeObject object) {
        return new Node(
                object.apiVersion(),
                object.kind(),
                object.namespace(),
                object.name(),
                object.uid(),
                object.owners(),
                false,
                object.deleting(),
                object.deleting() && object.finalizers().contains(FOREGROUND));
    }

    private void link(@Nullable Node before, Node now, Work work) {
        List<OwnerReference> former = before == null ? List.of() : before.owners();
        for (OwnerReference owner : former) {
            if (!now.owners().contains(owner)) {
                unlink(owner.uid(), now.uid());
                // If this owner waits for its dependents, one of them is gone now.
                if (nodes.containsKey(owner.uid())) {
                    work.check().add(owner.uid());
                }
            }
        }
        for (OwnerReference owner : now.owners()) {
            Node known = nodes.get(owner.uid());
            dependents.computeIfAbsent(owner.uid(), uid -> new LinkedHashSet<>()).add(now.uid());
            if (known == null) {
                nodes.put(owner.uid(), virtual(owner, now.namespace()));
                work.check().add(owner.uid());
            } else if (!former.contains(owner)) {
                // A virtual node has its namespace only from the first dependent that named it.
                boolean unsure = known.virtual() && !known.namespace().equals(now.namespace());
                if (unsure || !known.namedBy(owner, now)) {
                    checkReferences(known, now, owner, work);
                } else if (known.waiting()) {
                    work.check().add(now.uid());
                }
            }
        }
    }

    private static Node virtual(OwnerReference owner, String namespace) {
        return new Node(
                owner.apiVersion(),
                owner.kind(),
                namespace,
                owner.name(),
                owner.uid(),
                List.of(),
                true,
                false,
                false);
    }

    private void unlink(String owner, String dependent) {
        Set<String> all = dependents.get(owner);
        if (all != null) {
            all.remove(dependent);
            if (all.isEmpty()) {
                dependents.remove(owner);
            }
        }
    }

    /**
     * Removes an object that is gone. Its dependents may have to be deleted too, and its owners
     * wait for one dependent less.
     */
    synchronized Work forget(String uid) {
        Work work = Work.none();
        Node gone = nodes.remove(uid);
        work.check().addAll(dependents.getOrDefault(uid, Set.of()));
        if (gone != null) {
            for (OwnerReference owner : gone.owners()) {
                unlink(owner.uid(), uid);
                Node waiting = nodes.get(owner.uid());
                if (waiting != null && waiting.waiting()) {
                    int left = dependents.getOrDefault(owner.uid(), Set.of()).size();
                    (left > FEW_DEPENDENTS ? work.checkLater() : work.check()).add(owner.uid());
                }
            }
        }
        return work;
    }

    /**
     * Records that the server has no such object as this node describes. Dependents may name a
     * virtual owner in different ways: only those whose references match the node have lost their
     * owner, and the next variant is tried.
     *
     * @param looked the node as it was when the server was asked, without a namespace if its kind
     *     has none
     */
    synchronized Work absent(Node looked) {
        Node current = nodes.get(looked.uid());
        List<Node> others = new ArrayList<>();
        Work work = Work.none();
        for (Node dependent : dependents(looked.uid())) {
            for (OwnerReference reference : dependent.owners()) {
                if (looked.namedBy(reference, dependent)) {
                    work.check().add(dependent.uid());
                } else if (reference.uid().equals(looked.uid())) {
                    others.add(virtual(reference, dependent.namespace()));
                }
            }
        }
        if (current == null || !looked.virtual() || current.virtual() && others.isEmpty()) {
            return forget(looked.uid());
        }
        if (!current.virtual()) {
            // Its informer has shown it meanwhile, and will also report its deletion.
            return work;
        }
        others.sort(IDENTITY);
        Node next =
                others.stream()
                        .filter(other -> IDENTITY.compare(other, current) > 0)
                        .findFirst()
                        .orElse(others.getFirst());
        nodes.put(next.uid(), next);
        work.checkLater().add(next.uid());
        return work;
    }

    private static final Comparator<Node> IDENTITY =
            Comparator.comparing(Node::kind)
                    .thenComparing(Node::apiVersion)
                    .thenComparing(Node::namespace)
                    .thenComparing(Node::name);

    synchronized Optional<Node> get(String uid) {
        return Optional.ofNullable(nodes.get(uid));
    }

    synchronized List<Node> dependents(String uid) {
        List<Node> all = new ArrayList<>();
        for (String dependent : dependents.getOrDefault(uid, Set.of())) {
            Node node = nodes.get(dependent);
            if (node != null) {
                all.add(node);
            }
        }
        return all;
    }

    /**
     * The dependents that must be gone before the owner, because their references have
     * blockOwnerDeletion.
     */
    synchronized List<Node> blocking(String uid) {
        List<Node> blocking = new ArrayList<>();
        for (Node dependent : dependents(uid)) {
            for (OwnerReference owner : dependent.owners()) {
                if (owner.uid().equals(uid) && owner.blockOwnerDeletion()) {
                    blocking.add(dependent);
                }
            }
        }
        return blocking;
    }
}
