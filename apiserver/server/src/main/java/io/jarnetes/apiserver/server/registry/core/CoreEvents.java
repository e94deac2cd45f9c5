package io.jarnetes.apiserver.server.registry.core;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Dependents;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import io.jarnetes.apiserver.server.storage.StoredObject;

/** Events of the core group, which are named after the objects that they are about. */
public final class CoreEvents implements Strategy {

    public static final Declaration KIND =
            Declaration.of("", "events")
                    .names(NameRule.PATH_SEGMENT)
                    .anyFinalizer()
                    .createOnUpdate()
                    .dependents(Dependents.NONE)
                    .expires()
                    .selectors(
                            FieldLabels.of(
                                            "involvedObject.kind",
                                            "involvedObject.namespace",
                                            "involvedObject.name",
                                            "involvedObject.uid",
                                            "involvedObject.apiVersion",
                                            "involvedObject.resourceVersion",
                                            "involvedObject.fieldPath",
                                            "reason",
                                            "reportingComponent",
                                            "type")
                                    .computed("source", "source.component", CoreEvents::source))
                    .strategy(_ -> new CoreEvents());

    private CoreEvents() {}

    private static String source(StoredObject event) {
        String component = event.at("source.component").asString("");
        return component.isEmpty() ? event.at("reportingComponent").asString("") : component;
    }

    @Override
    public void validate(Field event) {
        EventRules.common(event, "reportingComponent");
    }
}
