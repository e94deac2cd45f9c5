package io.jarnetes.apiserver.server.registry.core;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Dependents;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.kubemodel.syntax.NameRules;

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

    private static final int MAX_WORD = 128;
    private static final int MAX_NOTE = 1024;

    private CoreEvents() {}

    private static String source(StoredObject event) {
        String component = event.at("source.component").asString("");
        return component.isEmpty() ? event.at("reportingComponent").asString("") : component;
    }

    @Override
    public void validate(Field event) {
        common(event, "reportingComponent");
    }

    /**
     * The rules for events of both groups. An event with an eventTime is of the newer kind.
     *
     * @param controller the name that errors have for {@code reportingComponent}
     */
    public static void common(Field event, String controller) {
        Field namespace = event.at("involvedObject").at("namespace");
        String own = event.at("metadata").at("namespace").text();
        boolean timed = event.at("eventTime").set();
        boolean nowhere =
                namespace.empty()
                        && (own.equals("default")
                                || (timed ? own.equals("kube-system") : own.isEmpty()));
        boolean elsewhere = timed ? namespace.empty() : !namespace.text().equals(own);
        if (elsewhere && !nowhere) {
            namespace.invalidText("does not match event.namespace");
        }
        if (timed) {
            Field reporter = event.at("reportingComponent").called(controller);
            reporter.needed();
            reporter.follows(NameRules::qualifiedName);
            word(event.at("reportingInstance"));
            word(event.at("action"));
            word(event.at("reason"));
            atMost(event.at("message"), MAX_NOTE);
        }
    }

    private static void word(Field word) {
        word.needed();
        atMost(word, MAX_WORD);
    }

    private static void atMost(Field text, int characters) {
        if (text.bytes() > characters) {
            text.invalid("", "can have at most " + characters + " characters");
        }
    }
}
