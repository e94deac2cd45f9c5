package io.jarnetes.apiserver.server.registry.apps;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.core.pods.PodRules;
import io.jarnetes.apiserver.server.registry.core.pods.WorkloadWarnings;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.InternalForm;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** DaemonSets: one Pod on each node. */
public final class DaemonSets implements Strategy {

    public static final Declaration KIND =
            Declaration.of("apps", "daemonsets")
                    .generation(Generation.SPEC)
                    .podSpec("spec.template.spec")
                    .strategy(with -> new DaemonSets(new PodRules(with.allowPrivileged())));

    private static final String TEMPLATE_GENERATION = "deprecated.daemonset.template.generation";
    private static final List<String> COUNTERS =
            List.of(
                    "currentNumberScheduled",
                    "numberMisscheduled",
                    "desiredNumberScheduled",
                    "numberReady",
                    "observedGeneration",
                    "updatedNumberScheduled",
                    "numberAvailable",
                    "numberUnavailable",
                    "collisionCount");

    private final PodRules pods;

    private DaemonSets(PodRules pods) {
        this.pods = pods;
    }

    @Override
    public void prepareForCreate(RequestContext context, ObjectNode set) {
        setTemplateGeneration(set, Math.max(templateGeneration(set), 1));
    }

    @Override
    public void prepareForUpdate(RequestContext context, ObjectNode set, ObjectNode old) {
        boolean same =
                Semantic.equalIn(
                        "apps.v1.DaemonSetSpec", "template", set.path("spec"), old.path("spec"));
        setTemplateGeneration(set, templateGeneration(old) + (same ? 0 : 1));
    }

    /** The template's generation belongs to the spec. */
    @Override
    public void prepareForStatusUpdate(RequestContext context, ObjectNode set, ObjectNode old) {
        setTemplateGeneration(set, templateGeneration(old));
    }

    /** A DaemonSet counts the changes of its template in an annotation, which was once a field. */
    private static long templateGeneration(ObjectNode set) {
        String text = Meta.annotations(set).getOrDefault(TEMPLATE_GENERATION, "0");
        return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
    }

    private static void setTemplateGeneration(ObjectNode set, long generation) {
        Trees.child(Meta.of(set), "annotations")
                .put(TEMPLATE_GENERATION, Long.toString(generation));
    }

    @Override
    public void validate(Field set) {
        Field spec = set.at("spec");
        spec.at("selector").whenSet(selector -> WorkloadRules.selector(selector, "daemonset"));
        WorkloadRules.compareLabels(spec);
        WorkloadRules.template(spec.at("template"), pods, "DaemonSet");
        spec.at("minReadySeconds").nonNegative();
        Field strategy = spec.at("updateStrategy");
        switch (strategy.at("type").text()) {
            case "OnDelete" -> {}
            case "RollingUpdate" -> rollingUpdate(strategy.at("rollingUpdate"));
            default ->
                    strategy.notSupported(
                            InternalForm.of("DaemonSetUpdateStrategy", strategy.value()),
                            List.of("RollingUpdate", "OnDelete"));
        }
        spec.at("revisionHistoryLimit").nonNegative();
    }

    private static void rollingUpdate(Field rolling) {
        if (!rolling.set()) {
            rolling.required("");
            return;
        }
        Field unavailable = rolling.at("maxUnavailable");
        Field surge = rolling.at("maxSurge");
        List.of(unavailable, surge).forEach(IntOrPercentRules::wellFormed);
        List.of(unavailable, surge).forEach(IntOrPercentRules::atMostAll);
        if (!IntOrPercentRules.isZero(unavailable) && !IntOrPercentRules.isZero(surge)) {
            surge.invalid("may not be set when maxUnavailable is non-zero");
        } else if (IntOrPercentRules.isZero(unavailable) && IntOrPercentRules.isZero(surge)) {
            unavailable.required("cannot be 0 when maxSurge is 0");
        }
    }

    @Override
    public void validateUpdate(Field set, ObjectNode old) {
        WorkloadRules.selectorUnchanged(set, old);
        validate(set);
    }

    @Override
    public void validateStatusUpdate(Field set, ObjectNode old) {
        COUNTERS.forEach(counter -> set.at("status").at(counter).nonNegative());
        WorkloadRules.collisionCount(set.at("status"), old);
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return WorkloadWarnings.daemonSet(object, old);
    }
}
