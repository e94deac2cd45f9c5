package io.jarnetes.status;

import io.jarnetes.cluster.advice.Finding;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Collects the findings of all checks, which run from the lowest layer up. */
final class Findings {

    private final List<Finding> all = new ArrayList<>();
    private final List<String> restrictions = new ArrayList<>();
    private final Set<String> blocking = new HashSet<>();
    private final Set<String> explained = new HashSet<>();
    private final Set<String> misconfigured = new HashSet<>();

    /** Adds a finding that doesn't prevent readiness, or that may go away by itself. */
    void add(Finding finding) {
        add(finding, false);
    }

    /**
     * Adds a finding, or merges its effects into an earlier one with the same cause.
     *
     * @param blocks whether the cluster can't become ready until somebody repairs this
     */
    void add(Finding finding, boolean blocks) {
        if (blocks) {
            blocking.add(finding.cause());
        }
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).cause().equals(finding.cause())) {
                all.set(i, all.get(i).withEffects(finding.effects()));
                return;
            }
        }
        all.add(finding);
    }

    /** See {@link Diagnosis#restrictions}. */
    void addRestriction(String sentence) {
        restrictions.add(Finding.oneLine(sentence));
    }

    List<String> restrictions() {
        return restrictions;
    }

    /** Notes that a finding covers what is wrong with this component. */
    void explain(String component) {
        explained.add(component);
    }

    boolean explains(String component) {
        return explained.contains(component);
    }

    /** Notes that a component can't work with its manifest, even if it runs. */
    void markMisconfigured(String component) {
        misconfigured.add(component);
    }

    boolean isMisconfigured(String component) {
        return misconfigured.contains(component);
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    boolean blocked() {
        return !blocking.isEmpty();
    }

    boolean blocks(Finding finding) {
        return blocking.contains(finding.cause());
    }

    /** Adds an effect to the first finding that blocks, or else to the first. */
    void addEffect(String effect) {
        add(
                all.stream()
                        .filter(this::blocks)
                        .findFirst()
                        .orElseGet(all::getFirst)
                        .withEffects(List.of(effect)));
    }

    List<Finding> all() {
        return all;
    }

    Optional<Finding> first(Kind kind) {
        return all.stream().filter(each -> each.kind().equals(kind.id())).findFirst();
    }
}
