package io.jarnetes.controllermanager.framework;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.OwnerReference;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adopts orphans that an owner's selector matches, and releases what it no longer matches, as
 * upstream's controller reference managers. Patches carry the UID, so that they can't change a new
 * object with the same name.
 */
public final class Adoption {

    private final ApiClient client;
    private final Resource ownerResource;
    private final Resource resource;
    private final List<String> finalizers;

    /**
     * @param ownerResource the resource of the owners
     * @param resource the resource of the owned objects
     */
    public Adoption(ApiClient client, Resource ownerResource, Resource resource) {
        this(client, ownerResource, resource, List.of());
    }

    /**
     * @param finalizers that adopted objects get
     */
    public Adoption(
            ApiClient client, Resource ownerResource, Resource resource, List<String> finalizers) {
        this.client = client;
        this.finalizers = List.copyOf(finalizers);
        this.ownerResource = ownerResource;
        this.resource = resource;
    }

    /**
     * The candidates that belong to the owner, after adoptions and releases.
     *
     * @throws ApiException if that can't be told yet, so that the owner must not act on the count
     */
    public <T extends KubeObject> List<T> claim(
            KubeObject owner, LabelSelector selector, List<T> candidates) {
        return claim(owner, candidates, selector::matches);
    }

    /**
     * @param matches whether an object should belong to the owner
     */
    public <T extends KubeObject> List<T> claim(
            KubeObject owner, List<T> candidates, Predicate<T> matches) {
        List<T> claimed = new ArrayList<>();
        boolean checked = false;
        for (T candidate : candidates) {
            OwnerReference controller = candidate.controller();
            if (controller != null) {
                if (!controller.uid().equals(owner.uid())) {
                    continue;
                }
                if (matches.test(candidate)) {
                    claimed.add(candidate);
                } else if (!owner.deleting()) {
                    release(owner, candidate);
                }
                continue;
            }
            if (owner.deleting() || candidate.deleting() || !matches.test(candidate)) {
                continue;
            }
            if (!checked && !stillThere(owner)) {
                throw ApiException.retryLater(owner + " has just been deleted, and adopts nothing");
            }
            checked = true;
            if (adopt(owner, candidate)) {
                claimed.add(candidate);
            }
        }
        return claimed;
    }

    /** Asks the server, since the informer may not show yet that the owner is being deleted. */
    private boolean stillThere(KubeObject owner) {
        return client.find(ownerResource, owner.namespace(), owner.name())
                .filter(now -> now.uid().equals(owner.uid()) && !now.deleting())
                .isPresent();
    }

    private boolean adopt(KubeObject owner, KubeObject orphan) {
        ObjectNode metadata = metadata(orphan, ownerResource.controllerReference(owner).tree());
        if (!finalizers.isEmpty()) {
            metadata.set("finalizers", Json.tree(finalizers));
        }
        return patch(orphan, metadata);
    }

    private void release(KubeObject owner, KubeObject former) {
        ObjectNode metadata = metadata(former, Json.of("$patch", "delete", "uid", owner.uid()));
        if (!finalizers.isEmpty()) {
            metadata.set("$deleteFromPrimitiveList/finalizers", Json.tree(finalizers));
        }
        try {
            boolean unused = patch(former, metadata);
        } catch (ApiException e) {
            // 422: the UID differs, so the object that we owned is gone.
            if (e.code() != 422) {
                throw e;
            }
        }
    }

    private static ObjectNode metadata(KubeObject object, ObjectNode reference) {
        return Json.of("ownerReferences", List.of(reference), "uid", object.uid());
    }

    /**
     * Sends a strategic merge patch, which merges the list by uid. Returns false if the object is
     * gone.
     */
    private boolean patch(KubeObject object, ObjectNode metadata) {
        try {
            client.patch(
                    resource.path(object),
                    ApiClient.Patch.STRATEGIC,
                    Json.of("metadata", metadata));
            return true;
        } catch (ApiException e) {
            if (e.notFound()) {
                return false;
            }
            throw e;
        }
    }
}
