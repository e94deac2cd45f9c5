package io.jarnetes.apiserver.schema.codec;

import io.jarnetes.apiserver.schema.TypeSchema;
import io.jarnetes.kubemodel.Trees;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What upstream's conversion to internal types and back does to an object of the same version:
 * deprecated twins of fields follow their successors, write-only fields are merged.
 */
final class Conversions {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private Conversions() {}

    /** Changes the fields of one struct, by their place in the type. */
    static void apply(TypeSchema type, @Nullable JsonNode[] slots) {
        switch (type.name()) {
            case "io.k8s.api.core.v1.PodSpec" -> serviceAccount(type, slots);
            case "io.k8s.api.core.v1.PodStatus" -> firstAndAll(type, slots, "podIP", "ip");
            case "io.k8s.api.core.v1.NodeSpec" -> firstAndAll(type, slots, "podCIDR", "");
            case "io.k8s.api.core.v1.Secret" -> stringData(type, slots);
            case "io.k8s.api.apps.v1.StatefulSetSpec" -> claimTemplates(type, slots);
            case "io.k8s.api.autoscaling.v2.HorizontalPodAutoscaler" -> {
                if (slots[type.indexOf("metadata")] instanceof ObjectNode metadata) {
                    AutoscalerAnnotation.dropAll(metadata);
                }
            }
            case "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceConversion" -> {
                int webhook = type.indexOf("webhook");
                if (Trees.at(slots[webhook]).valueStream().allMatch(JsonNode::isNull)) {
                    slots[webhook] = null;
                }
            }
            default -> {}
        }
    }

    private static void serviceAccount(TypeSchema type, @Nullable JsonNode[] slots) {
        int name = type.indexOf("serviceAccountName");
        int deprecated = type.indexOf("serviceAccount");
        JsonNode given = slots[name];
        if (given == null || given.asString("").isEmpty()) {
            slots[name] = slots[deprecated];
        } else {
            slots[deprecated] = given;
        }
    }

    /**
     * Makes a field agree with the newer list that is named like its plural. Clients that know only
     * the older field set only that one, so it wins if the two differ.
     *
     * @param inItem the field of an item that has the value; empty if the items are strings
     */
    private static void firstAndAll(
            TypeSchema type, @Nullable JsonNode[] slots, String name, String inItem) {
        int one = type.indexOf(name);
        int all = type.indexOf(name + "s");
        JsonNode item = Trees.at(slots[all]).path(0);
        String first = Trees.text(inItem.isEmpty() ? item : item.path(inItem));
        String given = Trees.text(slots[one]);
        if (given.isEmpty()) {
            slots[one] = NODES.stringNode(first);
        } else if (!given.equals(first)) {
            slots[all] =
                    inItem.isEmpty()
                            ? Trees.array().add(given)
                            : Trees.array().add(Trees.object().put(inItem, given));
        }
    }

    private static void stringData(TypeSchema type, @Nullable JsonNode[] slots) {
        int text = type.indexOf("stringData");
        int data = type.indexOf("data");
        if (slots[text] instanceof ObjectNode strings) {
            Map<String, JsonNode> merged = new TreeMap<>();
            if (slots[data] instanceof ObjectNode bytes) {
                bytes.properties().forEach(e -> merged.put(e.getKey(), e.getValue()));
            }
            for (Map.Entry<String, JsonNode> entry : strings.properties()) {
                byte[] plain = entry.getValue().asString("").getBytes(StandardCharsets.UTF_8);
                merged.put(
                        entry.getKey(),
                        NODES.stringNode(Base64.getEncoder().encodeToString(plain)));
            }
            ObjectNode all = NODES.objectNode();
            merged.forEach(all::set);
            slots[data] = all;
            slots[text] = null;
        }
    }

    private static void claimTemplates(TypeSchema type, @Nullable JsonNode[] slots) {
        if (slots[type.indexOf("volumeClaimTemplates")] instanceof ArrayNode templates) {
            for (int i = 0; i < templates.size(); i++) {
                if (templates.get(i) instanceof ObjectNode template) {
                    ObjectNode named = NODES.objectNode();
                    named.put("kind", "PersistentVolumeClaim").put("apiVersion", "v1");
                    template.remove("kind");
                    template.remove("apiVersion");
                    named.setAll(template);
                    templates.set(i, named);
                }
            }
        }
    }
}
