package io.jarnetes.kubemodel.objects;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.util.List;

/** A Namespace. */
public final class Namespace extends KubeObject {

    public Namespace(KubeObject object) {
        super(object);
    }

    /** Whether new objects may be made in it. */
    public boolean active() {
        return text("status", "phase").equals("Active");
    }

    /**
     * What must be cleaned up inside it before it can be deleted; these aren't its own finalizers.
     */
    public List<String> contentFinalizers() {
        return Trees.texts(tree(), "spec", "finalizers");
    }
}
