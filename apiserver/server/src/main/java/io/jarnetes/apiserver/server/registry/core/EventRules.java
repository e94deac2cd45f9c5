package io.jarnetes.apiserver.server.registry.core;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.tree.Meta;
import io.jarnetes.kubemodel.syntax.NameRules;
import tools.jackson.databind.node.ObjectNode;

/** Events: the rules of {@code v1}, and the additional ones of {@code events.k8s.io}. */
public final class EventRules {

    private static final int MAX_WORD = 128;
    private static final int MAX_NOTE = 1024;

    private EventRules() {}

    /** The rules for both kinds. An event with an eventTime is of the newer kind. */
    public static void common(Field event, String controller) {
        Field namespace = event.at("involvedObject").at("namespace");
        String own = Meta.namespace((ObjectNode) event.value());
        boolean timed = event.at("eventTime").set();
        boolean nowhere =
                namespace.empty()
                        && (own.equals("default")
                                || (timed ? own.equals("kube-system") : own.isEmpty()));
        boolean elsewhere = timed ? namespace.empty() : !namespace.text().equals(own);
        if (elsewhere && !nowhere) {
            namespace
                    .errors()
                    .invalid(namespace.path(), namespace.text(), "does not match event.namespace");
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
            text.errors()
                    .invalid(text.path(), "", "can have at most " + characters + " characters");
        }
    }
}
