package io.jarnetes.apiserver.server.registry.events;

import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.core.CoreEvents;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Dependents;
import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Events of {@code events.k8s.io}: the objects of the core group, with stricter rules. */
public final class Events implements Strategy {

    public static final Declaration KIND =
            Declaration.of("events.k8s.io", "events")
                    .createOnUpdate()
                    .dependents(Dependents.NONE)
                    .expires()
                    .selectors(
                            CoreEvents.KIND
                                    .selectors()
                                    .alias("regarding.kind", "involvedObject.kind")
                                    .alias("regarding.namespace", "involvedObject.namespace")
                                    .alias("regarding.name", "involvedObject.name")
                                    .alias("regarding.uid", "involvedObject.uid")
                                    .alias("regarding.apiVersion", "involvedObject.apiVersion")
                                    .alias(
                                            "regarding.resourceVersion",
                                            "involvedObject.resourceVersion")
                                    .alias("regarding.fieldPath", "involvedObject.fieldPath")
                                    .alias("reportingController", "reportingComponent"))
                    .strategy(_ -> new Events());

    private static final int MIN_SERIES = 2;

    /** Fields of the older kind that events of the newer one may not set. */
    private static final List<String> OLD_FIELDS =
            List.of("firstTimestamp", "lastTimestamp", "count", "source");

    /** Fields that can't change, in upstream's order, which has the reason twice. */
    private static final List<String> FIXED =
            List.of(
                    "involvedObject",
                    "reason",
                    "message",
                    "source",
                    "firstTimestamp",
                    "lastTimestamp",
                    "count",
                    "reason",
                    "type",
                    "eventTime",
                    "action",
                    "related");

    private Events() {}

    @Override
    public void validate(Field event) {
        CoreEvents.common(event, "reportingController");
        event.at("series").whenSet(Events::series);
        if (!event.at("eventTime").set()) {
            event.at("eventTime").required("");
        }
        String type = event.at("type").text();
        if (!type.equals("Normal") && !type.equals("Warning")) {
            event.at("type").invalid("", "has invalid value: " + type);
        }
        for (String field : OLD_FIELDS) {
            Field old = event.at(field);
            boolean there =
                    old.value().isObject() ? !old.empty() : old.set() && !old.text().equals("0");
            if (there) {
                old.invalid("", "needs to be unset");
            }
        }
    }

    private static void series(Field series) {
        if (series.at("count").number() < MIN_SERIES) {
            series.at("count").invalid("", "should be at least " + MIN_SERIES);
        }
        if (!series.at("lastObservedTime").set()) {
            series.at("lastObservedTime").required("");
        }
    }

    @Override
    public void validateUpdate(Field event, ObjectNode old) {
        CoreEvents.common(event, "reportingController");
        if (!Semantic.equalIn("series", event.value(), old)) {
            event.at("series").whenSet(Events::series);
        }
        for (String field : FIXED) {
            switch (field) {
                case "involvedObject", "related" ->
                        event.at(field).unchanged(old.path(field), "core.v1.ObjectReference");
                case "source" -> event.at(field).unchanged(old.path(field), "core.v1.EventSource");
                case "firstTimestamp", "lastTimestamp", "eventTime" -> {
                    if (!Semantic.equalScalars(event.at(field).value(), old.path(field))) {
                        event.at(field).invalid(Field.IMMUTABLE);
                    }
                }
                default -> event.at(field).unchanged(old.path(field));
            }
        }
        event.at("reportingComponent")
                .called("reportingController")
                .unchanged(old.path("reportingComponent"));
        event.at("reportingInstance").unchanged(old.path("reportingInstance"));
    }
}
