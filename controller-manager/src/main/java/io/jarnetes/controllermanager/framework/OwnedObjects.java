package io.jarnetes.controllermanager.framework;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.OwnerReference;
import io.jarnetes.kubemodel.objects.workloads.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Finds the owners that a change of an owned object concerns: its controller, its former
 * controller, and for an orphan every owner whose selector matches it. Also finds an owner's
 * objects by index.
 */
public final class OwnedObjects implements Informer.Handler {

    private static final String INDEX = "controller";

    private final Resource ownerResource;
    private final Informer owners;
    private final Informer objects;
    private final Consumer<String> enqueue;

    private OwnedObjects(
            Resource ownerResource, Informer owners, Informer objects, Consumer<String> enqueue) {
        this.ownerResource = ownerResource;
        this.owners = owners;
        this.objects = objects;
        this.enqueue = enqueue;
    }

    /**
     * Starts to follow the objects.
     *
     * @param objects the informer of the owned resource, such as pods or ReplicaSets
     * @param enqueue takes keys of owners
     */
    public static OwnedObjects follow(Informer owners, Informer objects, Consumer<String> enqueue) {
        objects.index(INDEX, OwnedObjects::indexed);
        OwnedObjects owned = new OwnedObjects(owners.resource(), owners, objects, enqueue);
        objects.handle(owned);
        return owned;
    }

    /** The namespace and the UID of the controller; an orphan has only its namespace. */
    private static List<String> indexed(KubeObject object) {
        OwnerReference controller = object.controller();
        return List.of(object.namespace() + "/" + (controller == null ? "" : controller.uid()));
    }

    /** The objects that the owner controls, and the orphans in its namespace. */
    public List<KubeObject> candidates(KubeObject owner) {
        List<KubeObject> all = new ArrayList<>(of(owner));
        all.addAll(objects.byIndex(INDEX, owner.namespace() + "/"));
        return all;
    }

    /** Objects that the owner controls. */
    public List<KubeObject> of(KubeObject owner) {
        return objects.byIndex(INDEX, owner.namespace() + "/" + owner.uid());
    }

    @Override
    public void added(KubeObject object) {
        changed(object);
    }

    @Override
    public void updated(KubeObject before, KubeObject after) {
        OwnerReference former = before.controller();
        OwnerReference now = after.controller();
        if (former != null && (now == null || !now.uid().equals(former.uid()))) {
            controller(before, former);
        }
        changed(after);
    }

    @Override
    public void deleted(KubeObject object) {
        OwnerReference controller = object.controller();
        if (controller != null) {
            controller(object, controller);
        }
    }

    private void changed(KubeObject object) {
        OwnerReference controller = object.controller();
        if (controller != null) {
            controller(object, controller);
            return;
        }
        for (KubeObject owner : owners.list(object.namespace())) {
            LabelSelector selector = Workload.selectorOf(owner);
            if (!selector.isEverything() && selector.matches(object)) {
                enqueue.accept(owner.key());
            }
        }
    }

    private void controller(KubeObject object, OwnerReference controller) {
        // Not by group: old objects name their owners in the group "extensions".
        if (controller.kind().equals(ownerResource.kind())) {
            enqueue.accept(KubeObject.key(object.namespace(), controller.name()));
        }
    }
}
