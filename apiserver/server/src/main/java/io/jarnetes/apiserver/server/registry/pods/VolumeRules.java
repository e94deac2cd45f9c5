package io.jarnetes.apiserver.server.registry.pods;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import io.jarnetes.apiserver.server.registry.validation.PathRules;
import io.jarnetes.apiserver.server.registry.volumes.VolumeClaims;
import io.jarnetes.apiserver.server.registry.volumes.VolumeDrivers;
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
    VolumeRules(JsonNode volumes, @Nullable String pod, String path, FieldErrors errors) {
        this.pod = pod;
        Set<String> ownClaims = ownClaims(volumes);
        for (int i = 0; i < volumes.size(); i++) {
            JsonNode volume = volumes.path(i);
            String at = path + "[" + i + "]";
            FieldErrors own = new FieldErrors();
            source(volume, at, own);
            String name = Trees.text(volume, "name");
            if (name.isEmpty()) {
                own.required(at + ".name", "");
            } else {
                own.invalid(at + ".name", name, NameRules.dns1123Label(name));
            }
            if (usable.containsKey(name)) {
                own.duplicate(at + ".name", name);
            }
            if (own.isEmpty()) {
                usable.put(name, volume);
            }
            own.all().forEach(errors::add);
            String claim = Trees.text(volume, "persistentVolumeClaim", "claimName");
            if (ownClaims.contains(claim)) {
                errors.invalid(
                        at + ".persistentVolumeClaim.claimName",
                        claim,
                        "must not reference a PVC that gets created for an ephemeral volume");
            }
        }
    }

    private void source(JsonNode volume, String at, FieldErrors errors) {
        int types = 0;
        for (String type : TYPES) {
            if (!Trees.present(volume, type)) {
                continue;
            }
            if (types++ > 0) {
                errors.forbidden(
                        at + "." + SHOWN.getOrDefault(type, type),
                        "may not specify more than 1 volume type");
            } else {
                type(type, new Field(volume, at, errors));
            }
        }
        if (types == 0) {
            errors.required(at, "must specify a volume type");
        }
    }

    private void type(String type, Field volume) {
        Field source = volume.at(type);
        switch (type) {
            case "emptyDir" -> sizeLimit(source.at("sizeLimit"));
            case "secret", "configMap", "downwardAPI", "projected" ->
                    FileVolumes.validate(type, source.value(), source.path(), source.errors());
            case "persistentVolumeClaim" -> source.at("claimName").needed();
            case "gitRepo" -> {
                source.at("repository").needed();
                source.at("directory").follows(PathRules::descending);
            }
            case "ephemeral" -> ephemeral(source.at("volumeClaimTemplate"), volume.at("name"));
            case "image" -> {
                // Tools may fill in the reference between a template and its pods.
                if (pod != null) {
                    source.at("reference").needed();
                }
                source.at("pullPolicy").oneOf(ContainerRules.PULL);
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
            VolumeClaims.claimSpec(template.at("spec"));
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

    void mounts(JsonNode container, String path, FieldErrors errors) {
        JsonNode mounts = container.path("volumeMounts");
        Set<String> paths = new HashSet<>();
        for (int i = 0; i < mounts.size(); i++) {
            JsonNode mount = mounts.path(i);
            String at = path + "[" + i + "]";
            String name = Trees.text(mount, "name");
            String mountPath = Trees.text(mount, "mountPath");
            Checks.required(mount, at, "name", errors);
            if (!usable.containsKey(name)) {
                errors.notFound(at + ".name", name);
            }
            Checks.required(mount, at, "mountPath", errors);
            if (!paths.add(mountPath)) {
                errors.invalid(at + ".mountPath", mountPath, "must be unique");
            }
            if (has(container.path("volumeDevices"), "name", name)) {
                errors.invalid(at + ".name", name, "must not already exist in volumeDevices");
            }
            if (has(container.path("volumeDevices"), "devicePath", mountPath)) {
                errors.invalid(
                        at + ".mountPath",
                        mountPath,
                        "must not already exist as a path in volumeDevices");
            }
            subPaths(mount, at, path, errors);
            propagation(mount, container, path, errors);
        }
    }

    private static boolean has(JsonNode list, String field, String value) {
        return list.valueStream().anyMatch(each -> Trees.text(each, field).equals(value));
    }

    private static void subPaths(JsonNode mount, String at, String path, FieldErrors errors) {
        String subPath = Trees.text(mount, "subPath");
        String expression = Trees.text(mount, "subPathExpr");
        // Upstream's error names the list, not its item.
        errors.invalid(path + ".subPath", subPath, PathRules.descending(subPath));
        if (!expression.isEmpty()) {
            if (!subPath.isEmpty()) {
                errors.invalid(
                        at + ".subPathExpr",
                        expression,
                        "subPathExpr and subPath are mutually exclusive");
            }
            errors.invalid(path + ".subPathExpr", expression, PathRules.descending(expression));
        }
    }

    private static void propagation(
            JsonNode mount, JsonNode container, String path, FieldErrors errors) {
        Checks.supported(mount, path, "mountPropagation", PROPAGATION, errors);
        String propagation = Trees.text(mount, "mountPropagation");
        boolean privileged = container.path("securityContext").path("privileged").asBoolean(false);
        if (propagation.equals("Bidirectional") && !privileged) {
            errors.forbidden(
                    path + ".mountPropagation",
                    "Bidirectional mount propagation is available only to privileged containers");
        }
        Checks.supported(mount, path, "recursiveReadOnly", RECURSIVE, errors);
        String recursive = Trees.text(mount, "recursiveReadOnly");
        if (!recursive.equals("Enabled") && !recursive.equals("IfPossible")) {
            return;
        }
        if (!mount.path("readOnly").asBoolean(false)) {
            errors.forbidden(
                    path + ".recursiveReadOnly", "may only be specified when readOnly is true");
        }
        if (!propagation.isEmpty() && !propagation.equals("None")) {
            errors.forbidden(
                    path + ".recursiveReadOnly",
                    "may only be specified when mountPropagation is None or not specified");
        }
    }

    void devices(JsonNode container, String path, FieldErrors errors) {
        JsonNode devices = container.path("volumeDevices");
        Set<String> paths = new HashSet<>();
        Set<String> names = new HashSet<>();
        for (int i = 0; i < devices.size(); i++) {
            String at = path + "[" + i + "]";
            String name = Trees.text(devices.path(i), "name");
            Checks.required(devices.path(i), at, "name", errors);
            if (names.contains(name)) {
                errors.invalid(at + ".name", name, "must be unique");
            }
            JsonNode volume = usable.get(name);
            if (volume == null) {
                errors.notFound(at + ".name", name);
            } else if (!Trees.present(volume, "persistentVolumeClaim")
                    && !Trees.present(volume, "ephemeral")) {
                errors.invalid(
                        at + ".name",
                        name,
                        "can only use volume source type of PersistentVolumeClaim or Ephemeral for"
                                + " block mode");
            }
            devicePath(new Field(devices.path(i), at, errors).at("devicePath"), paths);
            String devicePath = Trees.text(devices.path(i), "devicePath");
            JsonNode mounts = container.path("volumeMounts");
            if (!devicePath.isEmpty() && has(mounts, "mountPath", devicePath)) {
                errors.invalid(
                        at + ".devicePath",
                        devicePath,
                        "must not already exist as a path in volumeMounts");
            }
            if (has(mounts, "name", name)) {
                errors.invalid(at + ".name", name, "must not already exist in volumeMounts");
            }
            names.add(name);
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
