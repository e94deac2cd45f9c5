package io.jarnetes.kubemodel;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Which nodes a pod or a volume accepts, by their labels and names.
 *
 * @param terms a node has to match one of them
 */
public record NodeSelector(List<Term> terms) {

    private static final String NAME = "metadata.name";

    /**
     * The requirements that one node has to meet together.
     *
     * @param names requirements on the node's name
     */
    public record Term(List<Requirement> labels, List<Requirement> names) {

        /**
         * Selects no node: the meaning of an empty term, and of one that upstream couldn't read.
         */
        private static final Term NONE = new Term(List.of(), List.of());

        public Term {
            labels = List.copyOf(labels);
            names = List.copyOf(names);
        }

        /** Reads a core/v1 NodeSelectorTerm. */
        public static Term of(JsonNode term) {
            List<Requirement> labels = new ArrayList<>();
            for (JsonNode expression : term.path("matchExpressions")) {
                Requirement requirement = Requirement.of(expression);
                if (requirement == null) {
                    return NONE;
                }
                labels.add(requirement);
            }
            List<Requirement> names = new ArrayList<>();
            for (JsonNode field : term.path("matchFields")) {
                Requirement requirement = name(field);
                if (requirement == null) {
                    return NONE;
                }
                names.add(requirement);
            }
            return new Term(labels, names);
        }

        /** Only the field {@code metadata.name} can be used, and only with a single value. */
        private static @Nullable Requirement name(JsonNode field) {
            Requirement requirement = Requirement.of(field);
            return requirement != null
                            && requirement.key().equals(NAME)
                            && requirement.values().size() == 1
                            && !requirement.operator().comparesNumbers()
                    ? requirement
                    : null;
        }

        public boolean matches(String node, Map<String, String> nodeLabels) {
            if (labels.isEmpty() && names.isEmpty()) {
                return false;
            }
            for (Requirement requirement : names) {
                if (!requirement.accepts(node)) {
                    return false;
                }
            }
            for (Requirement requirement : labels) {
                if (!requirement.accepts(nodeLabels.get(requirement.key()))) {
                    return false;
                }
            }
            return true;
        }
    }

    public NodeSelector {
        terms = List.copyOf(terms);
    }

    /** Reads a core/v1 NodeSelector. */
    public static NodeSelector of(JsonNode selector) {
        List<Term> terms = new ArrayList<>();
        selector.path("nodeSelectorTerms").forEach(term -> terms.add(Term.of(term)));
        return new NodeSelector(terms);
    }

    public boolean matches(String node, Map<String, String> nodeLabels) {
        for (Term term : terms) {
            if (term.matches(node, nodeLabels)) {
                return true;
            }
        }
        return false;
    }
}
