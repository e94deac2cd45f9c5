package io.jarnetes.apiserver.server.registry.rules;

import io.jarnetes.apiserver.server.errors.FieldError;
import io.jarnetes.apiserver.server.registry.pods.PodParts;
import io.jarnetes.apiserver.server.registry.validation.InternalForm;
import io.jarnetes.apiserver.server.registry.validation.NameRules;
import io.jarnetes.apiserver.server.tree.Meta;
import io.jarnetes.kubemodel.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** PersistentVolumes. */
final class PersistentVolumes {

    private static final List<String> RECLAIM = List.of("Delete", "Recycle", "Retain");

    /** Sources that are accepted but no longer work, in upstream's order. */
    private static final List<Map.Entry<String, String>> GONE =
            List.of(
                    Map.entry("cephfs", "v1.28, non-functional in v1.31+"),
                    Map.entry("photonPersistentDisk", "v1.11, non-functional in v1.16+"),
                    Map.entry("scaleIO", "v1.16, non-functional in v1.22+"),
                    Map.entry("storageOS", "v1.22, non-functional in v1.25+"),
                    Map.entry("glusterfs", "v1.25, non-functional in v1.26+"),
                    Map.entry("rbd", "v1.28, non-functional in v1.31+"));

    private static final int DRIVER_LENGTH = 63;

    /** The sources of a volume, in the order in which upstream checks them. */
    private static final List<String> SOURCES =
            List.of(
                    "hostPath",
                    "gcePersistentDisk",
                    "awsElasticBlockStore",
                    "glusterfs",
                    "flocker",
                    "nfs",
                    "rbd",
                    "quobyte",
                    "cephfs",
                    "iscsi",
                    "cinder",
                    "fc",
                    "flexVolume",
                    "azureFile",
                    "vsphereVolume",
                    "photonPersistentDisk",
                    "portworxVolume",
                    "azureDisk",
                    "scaleIO",
                    "local",
                    "storageos",
                    "csi");

    private static final String MOUNT_OPTIONS = "volume.beta.kubernetes.io/mount-options";

    /** Sources that support the annotation for mount options. */
    private static final List<String> MOUNTED =
            List.of(
                    "gcePersistentDisk",
                    "awsElasticBlockStore",
                    "glusterfs",
                    "nfs",
                    "rbd",
                    "quobyte",
                    "iscsi",
                    "cinder",
                    "cephfs",
                    "azureFile",
                    "vsphereVolume",
                    "azureDisk",
                    "photonPersistentDisk");

    private PersistentVolumes() {}

    /** Checks the annotation for mount options, which is older than the field. */
    private static void mountOptions(Field volume) {
        Field options = volume.at("metadata").at("annotations").at(MOUNT_OPTIONS);
        if (options.set() && MOUNTED.stream().noneMatch(each -> volume.at("spec").at(each).set())) {
            options.forbidden("may not specify mount options for this volume type");
        }
    }

    static void volume(Field volume) {
        Field spec = volume.at("spec");
        spec.at("accessModes").needed();
        VolumeParts.accessModes(spec.at("accessModes"));
        capacity(spec.at("capacity"));
        if (!spec.at("persistentVolumeReclaimPolicy").empty()) {
            spec.at("persistentVolumeReclaimPolicy").supported(RECLAIM);
        }
        Field affinity = spec.at("nodeAffinity");
        if (affinity.at("required").set()) {
            PodParts.nodeSelector(
                    affinity.at("required").value(), affinity.path() + ".required", spec.errors());
        } else if (affinity.set()) {
            affinity.at("required").required("must specify required node constraints");
        }
        source(spec);
        Field path = spec.at("hostPath").at("path");
        if (spec.at("persistentVolumeReclaimPolicy").text().equals("Recycle")
                && path.text().replaceAll("/+", "/").equals("/")) {
            spec.at("persistentVolumeReclaimPolicy")
                    .forbidden("may not be 'recycle' for a hostPath mount of '/'");
        }
        if (!spec.at("storageClassName").empty()) {
            spec.at("storageClassName").follows(NameRules::dns1123Subdomain);
        }
        spec.at("volumeMode").supported(VolumeParts.MODES);
        if (!spec.at("volumeAttributesClassName").empty()) {
            spec.at("volumeAttributesClassName").follows(NameRules::dns1123Subdomain);
        }
        mountOptions(volume);
    }

    private static void capacity(Field capacity) {
        capacity.needed();
        if (!capacity.at("storage").set() || capacity.value().size() > 1) {
            FieldError wrong =
                    FieldError.notSupported(
                            capacity.path(),
                            capacity.set() ? capacity.value() : null,
                            List.of("storage"));
            capacity.errors().add(wrong);
        }
        for (Field amount : capacity.entries().values()) {
            Quantity quantity = amount.quantity();
            VolumeParts.basic(amount, quantity);
            VolumeParts.positive(amount, quantity);
        }
    }

    private static void source(Field spec) {
        int sources = 0;
        for (String type : SOURCES) {
            Field source = spec.at(type);
            if (!source.set()) {
                continue;
            }
            if (sources++ > 0) {
                source.called(spec.path() + "." + (type.equals("cephfs") ? "cephFS" : type))
                        .forbidden("may not specify more than 1 volume type");
                continue;
            }
            switch (type) {
                case "local" -> {
                    local(source.at("path"));
                    if (!spec.at("nodeAffinity").set()) {
                        spec.at("nodeAffinity").required("Local volume requires node affinity");
                    }
                }
                case "csi" -> csi(source);
                default ->
                        PodParts.volumeSource(type, source.value(), source.path(), source.errors());
            }
        }
        if (sources == 0) {
            spec.required("must specify a volume type");
        }
    }

    private static void local(Field path) {
        if (path.empty()) {
            path.required("");
        } else if (List.of(path.text().split("/", -1)).contains("..")) {
            path.invalid("must not contain '..'");
        }
    }

    private static void csi(Field csi) {
        driver(csi.at("driver"));
        csi.at("volumeHandle").needed();
        for (String secret :
                List.of(
                        "controllerPublishSecretRef",
                        "controllerExpandSecretRef",
                        "nodePublishSecretRef",
                        "nodeExpandSecretRef")) {
            if (csi.at(secret).set()) {
                csi.at(secret).at("name").needed();
                csi.at(secret).at("namespace").needed();
            }
        }
    }

    /** Checks the name of a CSI driver. */
    static void driver(Field name) {
        if (name.empty()) {
            name.required("");
            return;
        }
        if (name.text().length() > DRIVER_LENGTH) {
            name.errors().add(FieldError.tooLong(name.path(), DRIVER_LENGTH));
        }
        name.follows(text -> NameRules.dns1123Subdomain(text.toLowerCase(Locale.ROOT)));
    }

    static void volumeUpdate(Field volume, JsonNode old) {
        volume(volume);
        Field spec = volume.at("spec");
        JsonNode before = old.path("spec");
        boolean same =
                SOURCES.stream()
                        .allMatch(type ->
                                Meta.semanticallyEqual(
                                        immutable(spec.value(), type), immutable(before, type)));
        if (!same) {
            String diff = InternalForm.diff("PersistentVolumeSource", before, spec.value());
            spec.called("spec.persistentvolumesource")
                    .forbidden("spec.persistentvolumesource is immutable after creation\n" + diff);
        }
        spec.at("volumeMode").called("volumeMode").unchanged(before.path("volumeMode"));
        if (before.hasNonNull("volumeAttributesClassName")
                && !spec.at("volumeAttributesClassName").set()) {
            spec.at("volumeAttributesClassName")
                    .forbidden("update from non-nil value to nil is forbidden");
        }
    }

    /** The source without the secret for expansion, which can be set later. */
    private static JsonNode immutable(JsonNode spec, String type) {
        JsonNode source = spec.path(type);
        if (type.equals("csi") && source.isObject()) {
            ObjectNode copy = (ObjectNode) source.deepCopy();
            copy.remove("controllerExpandSecretRef");
            return copy;
        }
        return source;
    }

    static List<String> volumeWarnings(JsonNode volume) {
        List<String> warnings = new ArrayList<>();
        VolumeParts.deprecatedClass(volume, warnings);
        if (volume.at("/spec/persistentVolumeReclaimPolicy").asString("").equals("Recycle")) {
            warnings.add(
                    "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated."
                            + " Instead, the recommended approach is to use dynamic provisioning.");
        }
        for (Map.Entry<String, String> gone : GONE) {
            if (volume.path("spec").hasNonNull(gone.getKey())) {
                warnings.add("spec." + gone.getKey() + ": deprecated in " + gone.getValue());
            }
        }
        return warnings;
    }
}
