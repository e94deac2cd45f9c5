package io.jarnetes.backup.export;

import io.jarnetes.backup.values.Ref;
import java.util.Collection;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The workloads that an exported autoscaler has scaled to zero. It knows that only from its status,
 * which an export drops, so it would never wake them.
 */
final class Sleepers {
    private final Set<String> keys = new HashSet<>();

    Sleepers(Lookup lookup, Collection<Item> exported) {
        for (Item item : exported) {
            ObjectNode autoscaler =
                    item.is("horizontalpodautoscalers") ? lookup.object(item) : null;
            if (autoscaler != null
                    && autoscaler
                            .at("/status/conditions")
                            .valueStream()
                            .anyMatch(Sleepers::sleeps)) {
                JsonNode target = autoscaler.at("/spec/scaleTargetRef");
                String type = Ref.text(target, "/kind").toLowerCase(Locale.ROOT) + "s";
                keys.add(lookup.key(type, item.place().namespace(), Ref.text(target, "/name")));
            }
        }
    }

    private static boolean sleeps(JsonNode condition) {
        return Ref.text(condition, "/type").equals("ScaledToZero")
                && Ref.text(condition, "/status").equals("True");
    }

    void wake(Item item, ObjectNode manifest, Notes notes) {
        if (keys.contains(item.key()) && manifest.at("/spec/replicas").asInt(1) == 0) {
            manifest.withObjectProperty("spec").put("replicas", 1);
            notes.name("these get one replica, because a new autoscaler leaves zero alone", item);
        }
    }
}
