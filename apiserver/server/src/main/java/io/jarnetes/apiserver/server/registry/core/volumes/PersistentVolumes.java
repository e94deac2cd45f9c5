package io.jarnetes.apiserver.server.registry.core.volumes;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.registry.Environment;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.InternalForm;
import io.jarnetes.apiserver.server.registry.validation.NodeLabels;
import io.jarnetes.apiserver.server.registry.validation.NodeSelectorRules;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** PersistentVolumes: one source, a capacity, and the time at which the phase last changed. */
public final class PersistentVolumes implements Strategy {

    public static final Declaration KIND =
            Declaration.of("", "persistentvolumes")
                    .prefixInUpdates()
                    .returnsDeleted()
                    .strategy(with -> new PersistentVolumes(with.environment()));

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

    private static final String PHASE_TIME = "lastPhaseTransitionTime";
    private static final String INLINE = " in the context of inline volumes";
    private static final String NOT_INLINE = "may not be specified" + INLINE;
    private static final String EXPAND_SECRET = "controllerExpandSecretRef";

    private final Environment environment;

    private PersistentVolumes(Environment environment) {
        this.environment = environment;
    }

    @Override
    public void prepareForCreate(RequestContext context, ObjectNode volume) {
        volume.putObject("status").put("phase", "Pending").put(PHASE_TIME, environment.now());
    }

    /** Records when the volume entered its phase, unless the client sends a time with it. */
    @Override
    public void prepareForStatusUpdate(RequestContext context, ObjectNode volume, ObjectNode old) {
        ObjectNode status = Trees.child(volume, "status");
        ObjectNode before = Trees.child(old, "status");
        boolean same = status.path("phase").equals(before.path("phase"));
        if (same && !status.hasNonNull(PHASE_TIME)) {
            Meta.copyField(before, status, PHASE_TIME);
        } else if (!same
                && (!status.hasNonNull(PHASE_TIME)
                        || status.path(PHASE_TIME).equals(before.path(PHASE_TIME)))) {
            status.put(PHASE_TIME, environment.now());
        }
    }

    @Override
    public void validate(Field volume) {
        Field spec = volume.at("spec");
        spec.at("accessModes").needed();
        VolumeParts.accessModes(spec.at("accessModes"));
        capacity(spec.at("capacity"));
        Field reclaim = spec.at("persistentVolumeReclaimPolicy");
        if (!reclaim.empty()) {
            reclaim.optionalOneOf(RECLAIM);
        }
        Field nodes = spec.at("nodeAffinity").at("required");
        if (nodes.set()) {
            NodeSelectorRules.validate(nodes);
        } else if (spec.at("nodeAffinity").set()) {
            nodes.required("must specify required node constraints");
        }
        source(spec, volume.at("metadata").at("name").text());
        if (reclaim.text().equals("Recycle") && isRoot(spec.at("hostPath").at("path").text())) {
            reclaim.forbidden("may not be 'recycle' for a hostPath mount of '/'");
        }
        spec.at("storageClassName").unlessEmpty(NameRules::dns1123Subdomain);
        spec.at("volumeMode").optionalOneOf(VolumeParts.MODES);
        attributesClass(spec);
        mountOptions(volume);
    }

    private static void capacity(Field capacity) {
        capacity.needed();
        if (!capacity.at("storage").set() || capacity.size() > 1) {
            capacity.notSupported(capacity.set() ? capacity.value() : null, List.of("storage"));
        }
        for (Field amount : capacity.entries().values()) {
            VolumeParts.basic(amount);
            VolumeParts.positive(amount);
        }
    }

    private static void source(Field spec, String name) {
        List<String> types = spec.setAmong(SOURCES);
        for (String type : types) {
            // Upstream lets a flexVolume pass beside a source that it has checked earlier.
            if (!type.equals(types.getFirst()) && !type.equals("flexVolume")) {
                spec.at(type.equals("cephfs") ? "cephFS" : type)
                        .forbidden("may not specify more than 1 volume type");
                continue;
            }
            VolumeDrivers.ofVolume(type, spec, name);
            if (type.equals("local") && !spec.at("nodeAffinity").set()) {
                spec.at("nodeAffinity").required("Local volume requires node affinity");
            }
        }
        if (types.isEmpty()) {
            spec.required("must specify a volume type");
        }
    }

    private static boolean isRoot(String path) {
        return path.startsWith("/")
                && Arrays.stream(path.split("/"))
                        .allMatch(part -> part.isEmpty() || part.equals("."));
    }

    private static void attributesClass(Field spec) {
        Field name = spec.at("volumeAttributesClassName");
        if (name.set() && name.empty()) {
            name.required("an empty string is disallowed");
        }
        name.unlessEmpty(NameRules::dns1123Subdomain);
        if (name.set() && !spec.at("csi").set()) {
            spec.at("csi").required("has to be specified when using volumeAttributesClassName");
        }
    }

    /** Checks the annotation for mount options, which is older than the field. */
    private static void mountOptions(Field volume) {
        Field options = volume.at("metadata").at("annotations").at(MOUNT_OPTIONS);
        if (options.set() && volume.at("spec").setAmong(MOUNTED).isEmpty()) {
            options.forbidden("may not specify mount options for this volume type");
        }
    }

    /** Checks the spec of a volume that exists only inside a VolumeAttachment. */
    public static void inline(Field spec) {
        spec.at("claimRef").forbiddenIfSet(NOT_INLINE);
        spec.at("capacity").forbiddenIfSet(NOT_INLINE);
        if (!spec.at("csi").set()) {
            spec.at("csi").required("has to be specified" + INLINE);
        }
        spec.at("accessModes").needed();
        VolumeParts.accessModes(spec.at("accessModes"));
        Field reclaim = spec.at("persistentVolumeReclaimPolicy");
        if (!reclaim.empty() && !reclaim.text().equals("Retain")) {
            reclaim.forbidden("may only be Retain" + INLINE);
        }
        spec.at("nodeAffinity").forbiddenIfSet(NOT_INLINE);
        source(spec, "");
        spec.at("storageClassName").forbiddenIfSet(NOT_INLINE);
        Field mode = spec.at("volumeMode");
        if (mode.set() && !mode.text().equals("Filesystem")) {
            mode.forbidden("may not specify volumeMode other than Filesystem" + INLINE);
        }
    }

    @Override
    public void validateUpdate(Field volume, ObjectNode old) {
        validate(volume);
        Field spec = volume.at("spec");
        JsonNode before = old.path("spec");
        if (!SOURCES.stream().allMatch(type -> sameSource(type, spec.value(), before))) {
            String diff = InternalForm.diff("PersistentVolumeSource", before, spec.value());
            spec.called("spec.persistentvolumesource")
                    .forbidden("spec.persistentvolumesource is immutable after creation\n" + diff);
        }
        spec.at("volumeMode").called("volumeMode").unchanged(before.path("volumeMode"));
        sameNodes(spec.at("nodeAffinity").called("nodeAffinity"), before.path("nodeAffinity"));
        if (before.hasNonNull("volumeAttributesClassName")
                && !spec.at("volumeAttributesClassName").set()) {
            spec.at("volumeAttributesClassName")
                    .forbidden("update from non-nil value to nil is forbidden");
        }
    }

    /** Ignores a new secret for expansion, which can be set once. */
    private static boolean sameSource(String type, JsonNode spec, JsonNode old) {
        JsonNode source = spec.path(type);
        if (source instanceof ObjectNode object && !old.path(type).hasNonNull(EXPAND_SECRET)) {
            source = object.deepCopy().without(EXPAND_SECRET);
        }
        JsonNode now = Trees.object().set(type, source);
        return Semantic.equalIn("core.v1.PersistentVolumeSpec", type, now, old);
    }

    /** Once a volume has a node affinity, only the deprecated names of labels in it can change. */
    private static void sameNodes(Field affinity, JsonNode old) {
        JsonNode renamed = old.deepCopy();
        List<JsonNode> before = renamed.findParents("key");
        List<JsonNode> now = affinity.value().findParents("key");
        for (int i = 0; i < Math.min(before.size(), now.size()); i++) {
            String key = Trees.text(now.get(i), "key");
            if (key.equals(NodeLabels.stableName(Trees.text(before.get(i), "key")))) {
                ((ObjectNode) before.get(i)).put("key", key);
            }
        }
        if (old.isObject()
                && !Semantic.equal("core.v1.VolumeNodeAffinity", affinity.value(), renamed)) {
            affinity.invalidAs(
                    "VolumeNodeAffinity",
                    Field.IMMUTABLE + ", except for updating from beta label to GA");
        }
    }

    @Override
    public List<String> warnings(ObjectNode volume, @Nullable ObjectNode old) {
        return Field.warnings(volume, PersistentVolumes::warn);
    }

    private static void warn(Field volume) {
        VolumeParts.warnOfClass(volume);
        Field options = volume.at("metadata").at("annotations").key(MOUNT_OPTIONS);
        if (options.set()) {
            options.warn("deprecated since v1.31; use \"mountOptions\" attribute instead");
        }
        Field spec = volume.at("spec");
        Field reclaim = spec.at("persistentVolumeReclaimPolicy");
        if (reclaim.text().equals("Recycle")) {
            reclaim.warn(
                    "The Recycle reclaim policy is deprecated."
                            + " Instead, the recommended approach is to use dynamic provisioning.");
        }
        for (Field term : spec.at("nodeAffinity").at("required").at("nodeSelectorTerms").items()) {
            NodeSelectorRules.warn(term, false);
        }
        for (Map.Entry<String, String> gone : GONE) {
            if (spec.at(gone.getKey().replace("storageOS", "storageos")).set()) {
                spec.at(gone.getKey()).warn("deprecated in " + gone.getValue());
            }
        }
    }
}
