package io.jarnetes.scheduler.framework;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An immutable list of pods on one node. It answers the questions for which a scheduling cycle
 * would otherwise read every pod of the cluster. Each answer is computed when it is first needed,
 * and few nodes change between two cycles. Thread-safe: a race only computes an answer twice.
 *
 * <p>Together with counting each topology domain only once, this decides the speed in a large
 * cluster. Among 100,000 pods, one with anti-affinity or spreading takes 0.3 ms instead of 5 to 7,
 * and one that fits nowhere takes 0.2 ms instead of 1.5.
 */
public final class PodList extends AbstractList<PodInfo> implements RandomAccess {
    private final PodInfo[] pods;
    private volatile @Nullable Map<String, List<PodInfo>> byNamespace;
    private volatile @Nullable Map<String, List<PodInfo>> byAffinityScope;
    private volatile @Nullable LabelCounts labelCounts;
    private volatile @Nullable Integer lowestPriority;

    private PodList(PodInfo[] pods) {
        this.pods = pods;
    }

    static PodList copyOf(List<PodInfo> pods) {
        return new PodList(pods.toArray(PodInfo[]::new));
    }

    @Override
    public PodInfo get(int index) {
        return pods[index];
    }

    @Override
    public int size() {
        return pods.length;
    }

    PodList plus(PodInfo pod) {
        PodInfo[] more = Arrays.copyOf(pods, pods.length + 1);
        more[pods.length] = pod;
        return new PodList(more);
    }

    /**
     * @param pod an element of this list
     */
    // Comparing anything but references would fetch every pod from memory.
    @SuppressWarnings("ReferenceEquality")
    PodList minus(PodInfo pod) {
        return new PodList(
                Arrays.stream(pods).filter(other -> other != pod).toArray(PodInfo[]::new));
    }

    /**
     * @param namespace may be {@link PodTerm#ANY_NAMESPACE}
     */
    public List<PodInfo> in(String namespace) {
        if (namespace.equals(PodTerm.ANY_NAMESPACE)) {
            return this;
        }
        Map<String, List<PodInfo>> index = byNamespace;
        if (index == null) {
            index = groupedBy(PodInfo::namespace);
            byNamespace = index;
        }
        return index.getOrDefault(namespace, List.of());
    }

    /** How many of the pods match, and aren't being deleted. */
    public int count(LabelCounts.Query query) {
        LabelCounts counts = labelCounts;
        if (counts == null) {
            counts = new LabelCounts(this);
            labelCounts = counts;
        }
        return counts.count(query);
    }

    /** The pods whose affinity terms may select a pod in this namespace. */
    public List<PodInfo> selectingIn(String namespace) {
        if (isEmpty()) {
            return List.of();
        }
        Map<String, List<PodInfo>> index = byAffinityScope;
        if (index == null) {
            index = groupedBy(pod -> pod.affinity().scope());
            byAffinityScope = index;
        }
        List<PodInfo> found = new ArrayList<>(index.getOrDefault(namespace, List.of()));
        found.addAll(index.getOrDefault(PodTerm.ANY_NAMESPACE, List.of()));
        return found;
    }

    private Map<String, List<PodInfo>> groupedBy(Function<PodInfo, String> key) {
        return stream().collect(Collectors.groupingBy(key, Collectors.toUnmodifiableList()));
    }

    /** The pods with a lower priority than this. */
    public List<PodInfo> below(int priority) {
        Integer lowest = lowestPriority;
        if (lowest == null) {
            lowest = stream().mapToInt(PodInfo::priority).min().orElse(Integer.MAX_VALUE);
            lowestPriority = lowest;
        }
        return lowest < priority
                ? stream().filter(pod -> pod.priority() < priority).toList()
                : List.of();
    }
}
