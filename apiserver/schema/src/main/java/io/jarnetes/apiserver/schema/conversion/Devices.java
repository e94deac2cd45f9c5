package io.jarnetes.apiserver.schema.conversion;

import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * The kinds of resource.k8s.io between v1beta1 and the later versions, which nest the fields of a
 * request in {@code exactly}, and no longer those of a device in {@code basic}.
 */
final class Devices {
    static final GroupVersion OLD = new GroupVersion("resource.k8s.io", "v1beta1");

    private static final Set<String> NEVER_NESTED = Set.of("name", "firstAvailable");

    private Devices() {}

    static void convert(ObjectNode object, boolean toOld) {
        if (object.at("/spec/devices").isArray()) {
            Trees.objects(object, "spec", "devices")
                    .forEach(device -> move(device, "basic", toOld));
        }
        for (String spec : List.of("/spec", "/spec/spec")) {
            Trees.objects(object.at(spec), "devices", "requests")
                    .forEach(request -> move(request, "exactly", !toOld));
        }
    }

    private static void move(ObjectNode item, String field, boolean nest) {
        if (nest) {
            for (String name : List.copyOf(item.propertyNames())) {
                // v1beta1 always writes a request's class, even if it is empty.
                if (!NEVER_NESTED.contains(name) && !item.path(name).asString("-").isEmpty()) {
                    Trees.child(item, field).set(name, item.remove(name));
                }
            }
        } else if (item.remove(field) instanceof ObjectNode nested) {
            item.setAll(nested);
        }
    }
}
