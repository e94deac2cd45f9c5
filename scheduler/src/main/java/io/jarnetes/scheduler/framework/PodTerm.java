package io.jarnetes.scheduler.framework;

import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.parts.PodAffinityTerm;
import io.jarnetes.kubemodel.parts.WeightedPodAffinityTerm;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A PodAffinityTerm: the pods that it selects, and the topology that says which nodes are near each
 * other.
 *
 * @param namespaces by name
 * @param namespaceSelector by label; null for none
 */
public record PodTerm(
        String topologyKey,
        LabelSelector selector,
        List<String> namespaces,
        @Nullable LabelSelector namespaceSelector,
        int weight) {

    /** The scope of terms that aren't limited to a single namespace. */
    public static final String ANY_NAMESPACE = "*";

    /** All affinity terms of a pod. */
    public record Affinity(
            List<PodTerm> requiredAffinity,
            List<PodTerm> requiredAntiAffinity,
            List<PodTerm> preferredAffinity,
            List<PodTerm> preferredAntiAffinity) {

        private static final Affinity NONE =
                new Affinity(List.of(), List.of(), List.of(), List.of());

        static Affinity of(Pod pod) {
            return pod.hasPodAffinity()
                    ? new Affinity(
                            required(pod, pod.requiredNear()),
                            required(pod, pod.requiredApart()),
                            preferred(pod, pod.preferredNear()),
                            preferred(pod, pod.preferredApart()))
                    : NONE;
        }

        public boolean isEmpty() {
            return equals(NONE);
        }

        /** The one namespace in which all terms select pods, or {@link PodTerm#ANY_NAMESPACE}. */
        public String scope() {
            return Stream.of(
                            requiredAffinity,
                            requiredAntiAffinity,
                            preferredAffinity,
                            preferredAntiAffinity)
                    .flatMap(List::stream)
                    .map(PodTerm::scope)
                    .reduce((one, other) -> one.equals(other) ? one : ANY_NAMESPACE)
                    .orElse(ANY_NAMESPACE);
        }
    }

    private static List<PodTerm> required(Pod pod, List<PodAffinityTerm> terms) {
        return terms.stream().map(term -> of(pod, term, 0)).toList();
    }

    private static List<PodTerm> preferred(Pod pod, List<WeightedPodAffinityTerm> terms) {
        return terms.stream().map(each -> of(pod, each.term(), each.weight())).toList();
    }

    /**
     * Reads a term. Without namespaces and a selector for them, it applies to the pod's own
     * namespace.
     */
    private static PodTerm of(Pod pod, PodAffinityTerm term, int weight) {
        List<String> names = term.namespaces();
        boolean selected = term.selectsNamespaces();
        return new PodTerm(
                term.topologyKey(),
                term.selector(),
                names.isEmpty() && !selected ? List.of(pod.namespace()) : names,
                selected ? term.namespaceSelector() : null,
                weight);
    }

    public boolean matches(PodInfo pod, Snapshot cluster) {
        boolean here =
                namespaces.contains(pod.namespace())
                        || namespaceSelector != null
                                && namespaceSelector.matches(
                                        cluster.namespaceLabels()
                                                .getOrDefault(pod.namespace(), Map.of()));
        return here && selector.matches(pod.labels());
    }

    private String scope() {
        return namespaceSelector == null && namespaces.size() == 1
                ? namespaces.getFirst()
                : ANY_NAMESPACE;
    }
}
