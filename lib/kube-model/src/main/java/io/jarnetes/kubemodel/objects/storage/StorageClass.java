package io.jarnetes.kubemodel.objects.storage;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A StorageClass. */
public final class StorageClass extends KubeObject {

    private static final List<String> DEFAULT =
            List.of(
                    "storageclass.kubernetes.io/is-default-class",
                    "storageclass.beta.kubernetes.io/is-default-class");

    public StorageClass(KubeObject object) {
        super(object);
    }

    /** The class for claims that don't name one: the newest that is marked as the default. */
    public static Optional<StorageClass> usual(List<KubeObject> classes) {
        return classes.stream()
                .map(StorageClass::new)
                .filter(one -> DEFAULT.stream().anyMatch(key -> one.annotation(key).equals("true")))
                .min(
                        Comparator.comparing(StorageClass::creationTimestamp)
                                .reversed()
                                .thenComparing(StorageClass::name));
    }

    public String provisioner() {
        return text("provisioner");
    }

    /** Whether claims of this class are bound only when a pod that uses them is placed. */
    public boolean waitsForConsumer() {
        return text("volumeBindingMode").equals("WaitForFirstConsumer");
    }

    /** Its allowedTopologies as a core/v1 NodeSelector; empty if it allows all nodes. */
    public Optional<ObjectNode> allowedNodes() {
        ObjectNode selector = Trees.object();
        for (JsonNode topology : at("allowedTopologies")) {
            ObjectNode term = selector.withArrayProperty("nodeSelectorTerms").addObject();
            for (ObjectNode expression : Trees.objects(topology, "matchLabelExpressions")) {
                term.withArrayProperty("matchExpressions")
                        .add(expression.deepCopy().put("operator", "In"));
            }
        }
        return selector.isEmpty() ? Optional.empty() : Optional.of(selector);
    }

    public List<String> mountOptions() {
        return Trees.texts(tree(), "mountOptions");
    }

    /** What happens to volumes whose claim is deleted: Delete unless the class says otherwise. */
    public String reclaimPolicy() {
        String policy = text("reclaimPolicy");
        return policy.isEmpty() ? "Delete" : policy;
    }
}
