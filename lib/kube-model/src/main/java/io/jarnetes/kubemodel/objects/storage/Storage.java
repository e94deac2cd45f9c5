package io.jarnetes.kubemodel.objects.storage;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.util.HashSet;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** What volumes and their claims have in common. */
public abstract class Storage extends KubeObject {

    /** The annotation that named the class before the field existed, and still may. */
    private static final String BETA_CLASS = "volume.beta.kubernetes.io/storage-class";

    Storage(KubeObject object) {
        super(object);
    }

    /**
     * The StorageClass; empty for none. The beta annotation takes precedence over the field, even
     * if it is empty.
     */
    public String className() {
        return annotated(BETA_CLASS) ? annotation(BETA_CLASS) : text("spec", "storageClassName");
    }

    /** Whether a class is set, even to an empty name, which means no class. */
    public boolean hasClass() {
        return annotated(BETA_CLASS) || present("spec", "storageClassName");
    }

    /** Whether it has the annotation, even with an empty value. */
    public boolean annotated(String key) {
        return present("metadata", "annotations", key);
    }

    public Set<String> accessModes() {
        return new HashSet<>(Trees.texts(accessModeTrees()));
    }

    public JsonNode accessModeTrees() {
        return at("spec", "accessModes");
    }

    /** {@code Filesystem} unless another mode is set. */
    public String volumeMode() {
        String mode = text("spec", "volumeMode");
        return mode.isEmpty() ? "Filesystem" : mode;
    }

    public String volumeAttributesClassName() {
        return text("spec", "volumeAttributesClassName");
    }

    public String phase() {
        return text("status", "phase");
    }

    public boolean bound() {
        return phase().equals("Bound");
    }
}
