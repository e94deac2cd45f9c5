package io.jarnetes.scheduler.framework;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.storage.PersistentVolume;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import io.jarnetes.kubemodel.objects.storage.StorageClass;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The volumes that pods may mount, with their claims and classes, and what CSI drivers report.
 *
 * @param objects by resource, and then by key
 */
public record Volumes(Map<Resource, Map<String, KubeObject>> objects) {

    public static final Volumes NONE = new Volumes(Map.of());

    /** The resources that it holds. */
    public static final List<Resource> RESOURCES =
            List.of(
                    Resource.PERSISTENT_VOLUME_CLAIMS,
                    Resource.PERSISTENT_VOLUMES,
                    Resource.STORAGE_CLASSES,
                    Resource.CSI_DRIVERS,
                    Resource.CSI_NODES,
                    Resource.CSI_STORAGE_CAPACITIES,
                    Resource.VOLUME_ATTACHMENTS);

    public Optional<KubeObject> find(Resource resource, String key) {
        return Optional.ofNullable(objects.getOrDefault(resource, Map.of()).get(key));
    }

    public Collection<KubeObject> all(Resource resource) {
        return objects.getOrDefault(resource, Map.of()).values();
    }

    public Optional<PersistentVolumeClaim> claim(String key) {
        return find(Resource.PERSISTENT_VOLUME_CLAIMS, key).map(PersistentVolumeClaim::new);
    }

    /** The claims of a pod that exist, each of them once. */
    public List<PersistentVolumeClaim> claims(PodInfo pod) {
        return pod.mounts().isEmpty()
                ? List.of()
                : pod.mounts().stream()
                        .map(PodInfo.Mount::key)
                        .distinct()
                        .flatMap(key -> claim(key).stream())
                        .toList();
    }

    public Optional<PersistentVolume> volume(String name) {
        return find(Resource.PERSISTENT_VOLUMES, name).map(PersistentVolume::new);
    }

    public Optional<StorageClass> classOf(PersistentVolumeClaim claim) {
        return find(Resource.STORAGE_CLASSES, claim.className()).map(StorageClass::new);
    }
}
