package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.core.volumes.PersistentVolumeClaims;
import io.jarnetes.apiserver.server.registry.core.volumes.VolumeDrivers;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import io.jarnetes.apiserver.server.registry.validation.PathRules;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import io.jarnetes.text.GoQuote;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A pod's volumes, and how its containers mount them. */
final class VolumeRules {

    /** The types in the order in which upstream checks them. */
    private static final List<String> TYPES =
            List.of(
                    "emptyDir",
                    "hostPath",
                    "gitRepo",
                    "gcePersistentDisk",
                    "awsElasticBlockStore",
                    "secret",
                    "nfs",
                    "iscsi",
                    "glusterfs",
                    "flocker",
                    "persistentVolumeClaim",
                    "rbd",
                    "cinder",
                    "cephfs",
                    "quobyte",
                    "downwardAPI",
                    "fc",
                    "flexVolume",
                    "configMap",
                    "azureFile",
                    "vsphereVolume",
                    "photonPersistentDisk",
                    "portworxVolume",
                    "azureDisk",
                    "storageos",
                    "projected",
                    "scaleIO",
                    "csi",
                    "ephemeral",
                    "image");

    /** Misspelt paths in upstream's errors about volumes with more than one type. */
    private static final Map<String, String> SHOWN =
            Map.of("cephfs", "cephFS", "downwardAPI", "downwarAPI");

    private static final List<String> PROPAGATION =
            List.of("Bidirectional", "HostToContainer", "None");
    private static final List<String> RECURSIVE = List.of("Disabled", "Enabled", "IfPossible");

    private final Map<String, JsonNode> usable = new HashMap<>();

    private final @Nullable String pod;

    /**
     * Checks all volumes; containers can mount the valid ones.
     *
     * @param pod the name of the pod; null for a template
     */
    VolumeRules(Field volumes, @Nullable String pod) {
        this.pod = pod;
        Set<String> ownClaims = ownClaims(volumes.value());
        for (Field volume : volumes.items()) {
            check(volume);
            Field claim = volume.at("persistentVolumeClaim").at("claimName");
            if (ownClaims.contains(claim.text())) {
                claim.invalid("must not reference a PVC that gets created for an ephemeral volume");
            }
        }
    }

    private void check(Field volume) {
        FieldErrors found = new FieldErrors();
        Field apart = new Field(volume.value(), volume.path(), found);
        Field name = apart.at("name");
        source(apart);
        name.needed(NameRules::dns1123Label);
        if (usable.containsKey(name.text())) {
            name.duplicate();
        }
        if (found.isEmpty()) {
            usable.put(name.text(), volume.value());
        }
        found.all().forEach(volume.errors()::add);
    }

    private void source(Field volume) {
        List<String> types = volume.setAmong(TYPES);
        if (types.isEmpty()) {
            volume.required("must specify a volume type");
            return;
        }
        type(types.getFirst(), volume);
        for (String type : types.subList(1, types.size())) {
            volume.at(SHOWN.getOrDefault(type, type))
                    .forbidden("may not specify more than 1 volume type");
        }
    }

    private void type(String type, Field volume) {
        Field source = volume.at(type);
        switch (type) {
            case "emptyDir" -> sizeLimit(source.at("sizeLimit"));
            case "secret" -> FileVolumes.keyed(source, "secretName");
            case "configMap" -> FileVolumes.keyed(source, "name");
            case "downwardAPI" -> FileVolumes.downward(source);
            case "projected" -> FileVolumes.projected(source);
            case "persistentVolumeClaim" -> source.at("claimName").needed();
            case "gitRepo" -> {
                source.at("repository").needed();
                source.at("directory").follows(PathRules::descending);
            }
            case "ephemeral" -> ephemeral(source.at("volumeClaimTemplate"), volume.at("name"));
            case "image" -> {
                source.at("reference").needed();
                source.at("pullPolicy").nonEmptyOneOf(ContainerRules.PULL);
            }
            default -> VolumeDrivers.ofPod(type, volume);
        }
    }

    private static void sizeLimit(Field limit) {
        if (limit.quantity() instanceof Quantity size && size.compareTo(Quantity.ZERO) < 0) {
            limit.forbidden("SizeLimit field must be a valid resource quantity");
        }
    }

    private void ephemeral(Field template, Field name) {
        if (template.set()) {
            MetaValidation.validateTemplate(template.at("metadata"));
            PersistentVolumeClaims.claimSpec(template.at("spec"));
        } else {
            template.required("");
        }
        if (pod != null && !pod.isEmpty() && !name.empty()) {
            String claim = pod + "-" + name.text();
            NameRules.dns1123Subdomain(claim)
                    .forEach(why -> name.invalid("PVC name " + GoQuote.of(claim) + ": " + why));
        }
    }

    /** The names of the claims that will be created for the pod's ephemeral volumes. */
    private Set<String> ownClaims(JsonNode volumes) {
        Set<String> names = new HashSet<>();
        for (JsonNode volume : volumes) {
            if (pod != null && volume.hasNonNull("ephemeral")) {
                names.add(pod + "-" + Trees.text(volume, "name"));
            }
        }
        return names;
    }

    void mounts(Field container) {
        Field mounts = container.at("volumeMounts");
        Field devices = container.at("volumeDevices");
        Set<String> paths = new HashSet<>();
        for (Field mount : mounts.items()) {
            Field name = mount.at("name");
            Field path = mount.at("mountPath");
            name.needed();
            if (!usable.containsKey(name.text())) {
                name.notFound();
            }
            path.needed();
            if (!paths.add(path.text())) {
                path.invalidText("must be unique");
            }
            notIn(devices, "name", name, "must not already exist in volumeDevices");
            notIn(devices, "devicePath", path, "must not already exist as a path in volumeDevices");
            // Most of upstream's errors from here on name the list, not its item.
            Field unindexed = mounts.holding(mount.value());
            unindexed.at("subPath").unlessEmpty(PathRules::descending);
            if (!mount.at("subPath").empty() && !mount.at("subPathExpr").empty()) {
                mount.at("subPathExpr").invalid("subPathExpr and subPath are mutually exclusive");
            }
            unindexed.at("subPathExpr").unlessEmpty(PathRules::descending);
            propagation(unindexed, container.at("securityContext").at("privileged").flag());
        }
    }

    /** Reports a text that an item of the list has in its field with this name. */
    private static void notIn(Field list, String name, Field text, String why) {
        for (JsonNode item : list.value()) {
            if (Trees.text(item, name).equals(text.text())) {
                text.invalidText(why);
                return;
            }
        }
    }

    private static void propagation(Field mount, boolean privileged) {
        Field propagation = mount.at("mountPropagation");
        propagation.optionalOneOf(PROPAGATION);
        if (propagation.text().equals("Bidirectional") && !privileged) {
            propagation.forbidden(
                    "Bidirectional mount propagation is available only to privileged containers");
        }
        Field recursive = mount.at("recursiveReadOnly");
        recursive.optionalOneOf(RECURSIVE);
        if (!recursive.text().equals("Enabled") && !recursive.text().equals("IfPossible")) {
            return;
        }
        if (!mount.at("readOnly").flag()) {
            recursive.forbidden("may only be specified when readOnly is true");
        }
        if (propagation.set() && !propagation.text().equals("None")) {
            recursive.forbidden(
                    "may only be specified when mountPropagation is None or not specified");
        }
    }

    void devices(Field container) {
        Field mounts = container.at("volumeMounts");
        Set<String> paths = new HashSet<>();
        Set<String> names = new HashSet<>();
        for (Field device : container.at("volumeDevices").items()) {
            Field name = device.at("name");
            Field path = device.at("devicePath");
            name.needed();
            if (!names.add(name.text())) {
                name.invalidText("must be unique");
            }
            JsonNode volume = usable.get(name.text());
            if (volume == null) {
                name.notFound();
            } else if (!volume.hasNonNull("persistentVolumeClaim")
                    && !volume.hasNonNull("ephemeral")) {
                name.invalid(
                        "can only use volume source type of PersistentVolumeClaim or Ephemeral for"
                                + " block mode");
            }
            devicePath(path, paths);
            if (!path.empty()) {
                notIn(
                        mounts,
                        "mountPath",
                        path,
                        "must not already exist as a path in volumeMounts");
            }
            notIn(mounts, "name", name, "must not already exist in volumeMounts");
        }
    }

    private static void devicePath(Field path, Set<String> seen) {
        path.needed();
        if (!PathRules.noBacksteps(path.text()).isEmpty()) {
            path.invalid("can not contain backsteps ('..')");
        } else if (!seen.add(path.text())) {
            path.invalid("must be unique");
        }
    }
}
