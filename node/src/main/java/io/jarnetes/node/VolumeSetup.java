package io.jarnetes.node;

import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.ServiceAccountClients;
import io.jarnetes.kubeclient.StoppedException;
import io.jarnetes.kubemodel.Json;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sets up a new cluster for volumes: a StorageClass, and the role of the provisioner's account. The
 * role's binding also marks that this has been done, so that a user's deletion or change of the
 * class isn't undone at the next start.
 */
final class VolumeSetup {

    /** The provisioner's service account in kube-system. */
    static final String ACCOUNT = "storage-provisioner";

    static final String DEFAULT_CLASS = "standard";

    /** Upstream's role for the volume binder, which may also create volumes and read nodes. */
    private static final String ROLE = "system:controller:persistent-volume-binder";

    private static final long FIRST_PAUSE_MILLIS = 25;
    private static final long LAST_PAUSE_MILLIS = 1000;

    private final ApiClient administrator;
    private final VolumeFolders folders;
    private final Log log;

    VolumeSetup(ApiClient administrator, VolumeFolders folders, Log log) {
        this.folders = folders;
        this.administrator = administrator;
        this.log = log;
    }

    /**
     * Waits until the setup is complete.
     *
     * @return false if the thread was interrupted before that
     */
    boolean await() {
        long pause = FIRST_PAUSE_MILLIS;
        while (true) {
            try {
                once();
                return true;
            } catch (ApiException e) {
                log.debug("Can't set up volumes yet", "err", e.getMessage());
            } catch (StoppedException e) {
                return false;
            }
            try {
                Thread.sleep(pause);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
            pause = Math.min(pause * 2, LAST_PAUSE_MILLIS);
        }
    }

    private void once() {
        if (administrator.find(Resource.CLUSTER_ROLE_BINDINGS, "", ACCOUNT).isPresent()) {
            return;
        }
        // A cluster that already has StorageClasses keeps its own default.
        if (!isDefault()
                || administrator
                        .get(Resource.STORAGE_CLASSES.path() + "?limit=1")
                        .path("items")
                        .isEmpty()) {
            create(Resource.STORAGE_CLASSES, storageClass());
        }
        create(Resource.CLUSTER_ROLE_BINDINGS, binding());
    }

    private void create(Resource resource, ObjectNode object) {
        try {
            administrator.create(resource, "", object);
        } catch (ApiException e) {
            if (!e.alreadyExists()) {
                throw e;
            }
        }
    }

    private boolean isDefault() {
        return folders.className().equals(DEFAULT_CLASS);
    }

    private ObjectNode storageClass() {
        ObjectNode metadata = Json.of("name", folders.className());
        if (isDefault()) {
            metadata.putObject("annotations")
                    .put("storageclass.kubernetes.io/is-default-class", "true");
        }
        return Json.of(
                "metadata",
                metadata,
                "provisioner",
                folders.provisioner(),
                "reclaimPolicy",
                "Delete",
                "volumeBindingMode",
                folders.bindingMode(),
                "allowVolumeExpansion",
                isDefault());
    }

    private static ObjectNode binding() {
        return Json.of(
                "metadata",
                Json.of("name", ACCOUNT),
                "roleRef",
                Json.of(
                        "apiGroup",
                        "rbac.authorization.k8s.io",
                        "kind",
                        "ClusterRole",
                        "name",
                        ROLE),
                "subjects",
                List.of(
                        Json.of(
                                "kind",
                                "ServiceAccount",
                                "name",
                                ACCOUNT,
                                "namespace",
                                ServiceAccountClients.NAMESPACE)));
    }
}
