package io.jarnetes.scheduler.framework;

import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Requirement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts the pods of a node that a selector matches, without those that are being deleted.
 * Immutable.
 *
 * <p>Most pods are spread, so most cycles ask hundreds of nodes, and mustn't read all their pods.
 * Pods with equal labels form one group, which helps with large workloads. Each group has a Bloom
 * filter of its namespace and labels, which rules out most groups of other workloads.
 */
public final class LabelCounts {

    /**
     * A selector within a namespace.
     *
     * @param bits that the filter of every matching group has
     */
    public record Query(String namespace, LabelSelector selector, long bits) {

        public static Query of(String namespace, LabelSelector selector) {
            long bits = bitsOf("", namespace);
            for (Requirement each : selector.requirements()) {
                if (each.operator() == Requirement.Operator.EQUALS) {
                    bits |= bitsOf(each.key(), each.values().getFirst());
                }
            }
            return new Query(namespace, selector, bits);
        }
    }

    private record Group(String namespace, Map<String, String> labels) {}

    private final Group[] groups;
    private final int[] sizes;
    private final long[] filters;

    LabelCounts(List<PodInfo> pods) {
        Map<Group, Integer> found = new HashMap<>();
        for (PodInfo pod : pods) {
            if (!pod.leaving()) {
                found.merge(new Group(pod.namespace(), pod.labels()), 1, Integer::sum);
            }
        }
        groups = found.keySet().toArray(Group[]::new);
        sizes = found.values().stream().mapToInt(Integer::intValue).toArray();
        filters = new long[groups.length];
        for (int i = 0; i < groups.length; i++) {
            filters[i] = bitsOf("", groups[i].namespace());
            for (Map.Entry<String, String> label : groups[i].labels().entrySet()) {
                filters[i] |= bitsOf(label.getKey(), label.getValue());
            }
        }
    }

    /** Two of 64 bits. The multiplication spreads the hashes of similar names. */
    private static long bitsOf(String key, String value) {
        long hash = (31L * key.hashCode() + value.hashCode()) * 0x9E3779B97F4A7C15L;
        return (1L << (hash >>> 58)) | (1L << ((hash >>> 52) & 63));
    }

    int count(Query query) {
        int count = 0;
        for (int i = 0; i < filters.length; i++) {
            if ((filters[i] & query.bits()) == query.bits()
                    && groups[i].namespace().equals(query.namespace())
                    && query.selector().matches(groups[i].labels())) {
                count += sizes[i];
            }
        }
        return count;
    }
}
