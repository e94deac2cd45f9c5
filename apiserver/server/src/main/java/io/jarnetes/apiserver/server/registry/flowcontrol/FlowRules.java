package io.jarnetes.apiserver.server.registry.flowcontrol;

import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.HashSet;
import java.util.Set;

/** The rules that FlowSchemas and priority levels share. */
final class FlowRules {

    private FlowRules() {}

    static String name(Field object) {
        return object.at("metadata").at("name").text();
    }

    static void conditions(Field object) {
        Set<String> seen = new HashSet<>();
        for (Field condition : object.at("status").at("conditions").items()) {
            Field type = condition.at("type");
            if (!seen.add(type.text())) {
                type.duplicate();
            }
            type.needed();
        }
    }
}
