package io.jarnetes.controllermanager.deployment;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.workloads.Deployment;
import io.jarnetes.kubemodel.objects.workloads.ReplicaSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Questions about the ReplicaSets of a Deployment, and their annotations. */
final class ReplicaSets {

    static final String HASH_LABEL = "pod-template-hash";
    static final String REVISION = "deployment.kubernetes.io/revision";
    static final String HISTORY = "deployment.kubernetes.io/revision-history";
    static final String DESIRED = "deployment.kubernetes.io/desired-replicas";
    static final String MAXIMUM = "deployment.kubernetes.io/max-replicas";

    /** Keeps the history annotation small. */
    private static final int HISTORY_CHARS = 2000;

    /** Annotations that don't pass between a Deployment and its sets. */
    static final Set<String> NOT_COPIED =
            Set.of(
                    "kubectl.kubernetes.io/last-applied-configuration",
                    REVISION,
                    HISTORY,
                    DESIRED,
                    MAXIMUM,
                    Rollback.ANNOTATION);

    static final Comparator<ReplicaSet> BY_AGE =
            Comparator.comparing(ReplicaSet::creationTimestamp).thenComparing(ReplicaSet::name);

    private ReplicaSets() {}

    static int sizes(List<ReplicaSet> sets) {
        return sum(sets, ReplicaSet::replicas);
    }

    /** The sum of one field over all sets, up to the largest number that a field can hold. */
    static int sum(List<ReplicaSet> sets, ToIntFunction<ReplicaSet> field) {
        return Math.clamp(sets.stream().mapToLong(field::applyAsInt).sum(), 0, Integer.MAX_VALUE);
    }

    static List<ReplicaSet> active(List<ReplicaSet> sets) {
        return sets.stream().filter(set -> set.replicas() > 0).toList();
    }

    /** The oldest set with the Deployment's template; the hash label does not count. */
    static @Nullable ReplicaSet current(Deployment deployment, List<ReplicaSet> sets) {
        JsonNode wanted = comparable(deployment.template());
        return sets.stream()
                .sorted(BY_AGE)
                .filter(set -> Trees.same(wanted, comparable(set.template())))
                .findFirst()
                .orElse(null);
    }

    static boolean sameTemplate(Deployment deployment, ReplicaSet set) {
        return Trees.same(comparable(deployment.template()), comparable(set.template()));
    }

    /** Resources count by their value: changing 1Gi to 1073741824 starts no rollout. */
    private static JsonNode comparable(JsonNode template) {
        JsonNode copy = withoutHash(template);
        for (JsonNode resources : copy.findValues("resources")) {
            for (JsonNode amounts : resources) {
                if (amounts instanceof ObjectNode byName) {
                    byName.properties()
                            .forEach(entry -> entry.setValue(Json.tree(value(entry.getValue()))));
                }
            }
        }
        return copy;
    }

    private static String value(JsonNode quantity) {
        return Quantity.parse(quantity.asString("0")).value().stripTrailingZeros().toString();
    }

    /** creationTimestamp: null and empty maps are the same as missing fields. */
    static JsonNode withoutHash(JsonNode template) {
        JsonNode copy = template.deepCopy();
        if (copy.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove("creationTimestamp");
            if (metadata.path("labels") instanceof ObjectNode labels) {
                labels.remove(HASH_LABEL);
            }
            metadata.removeIf(JsonNode::isEmpty);
            if (metadata.isEmpty() && copy instanceof ObjectNode object) {
                object.remove("metadata");
            }
        }
        return copy;
    }

    static long revision(ReplicaSet set) {
        return revision(set.annotation(REVISION));
    }

    static long revision(String text) {
        try {
            return text.isEmpty() ? 0 : Long.parseLong(text);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /**
     * Brings the annotations of the current set up to date: those copied from the Deployment, and
     * the revision, whose old value is added to the history.
     *
     * @param tree is changed
     * @return whether anything changed
     */
    static boolean annotate(ObjectNode tree, Deployment deployment, long revision) {
        ObjectNode annotations =
                tree.withObjectProperty("metadata").withObjectProperty("annotations");
        boolean changed = false;
        for (Map.Entry<String, String> entry : deployment.annotations().entrySet()) {
            if (!NOT_COPIED.contains(entry.getKey())
                    && !(annotations.has(entry.getKey())
                            && Trees.text(annotations, entry.getKey()).equals(entry.getValue()))) {
                annotations.put(entry.getKey(), entry.getValue());
                changed = true;
            }
        }
        String before = Trees.text(annotations, REVISION);
        if (revision(before) >= revision) {
            return changed;
        }
        annotations.put(REVISION, Long.toString(revision));
        if (!before.isEmpty()) {
            String history = Trees.text(annotations, HISTORY);
            annotations.put(HISTORY, appended(history, before));
        }
        return true;
    }

    private static String appended(String history, String revision) {
        String all = history.isEmpty() ? revision : history + "," + revision;
        while (all.length() > HISTORY_CHARS) {
            all = all.substring(all.indexOf(',') + 1);
        }
        return all;
    }

    /** Records the Deployment's size for which the set was last scaled. */
    static boolean annotateSize(ObjectNode tree, Bounds bounds) {
        ObjectNode annotations =
                tree.withObjectProperty("metadata").withObjectProperty("annotations");
        String desired = Integer.toString(bounds.replicas());
        String most = Integer.toString(bounds.most());
        boolean changed =
                !Trees.text(annotations, DESIRED).equals(desired)
                        || !Trees.text(annotations, MAXIMUM).equals(most);
        annotations.put(DESIRED, desired).put(MAXIMUM, most);
        return changed;
    }
}
