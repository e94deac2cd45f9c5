package io.jarnetes.apiserver.server.registry.core.volumes;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.PathRules;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The sources that both a pod's volume and a PersistentVolume can have. A PersistentVolume has no
 * namespace, so its references to secrets name one.
 */
public final class VolumeDrivers {

    private static final List<String> HOST_PATH_TYPES =
            List.of(
                    "",
                    "BlockDevice",
                    "CharDevice",
                    "Directory",
                    "DirectoryOrCreate",
                    "File",
                    "FileOrCreate",
                    "Socket");
    private static final int DRIVER_LENGTH = 63;
    private static final int MAX_UNIT = 255;
    private static final int MAX_TENANT_BYTES = 64;
    private static final Pattern HOST_AND_PORT =
            Pattern.compile("(\\[[^\\[\\]]*\\]|[^:\\[\\]]*):[^:\\[\\]]*");

    /** The fields that each type needs, which are checked before its other rules. */
    private static final Map<String, List<String>> REQUIRED =
            Map.ofEntries(
                    Map.entry("awsElasticBlockStore", List.of("volumeID")),
                    Map.entry("azureDisk", List.of("diskName", "diskURI")),
                    Map.entry("azureFile", List.of("secretName", "shareName")),
                    Map.entry("cephfs", List.of("monitors")),
                    Map.entry("cinder", List.of("volumeID")),
                    Map.entry("flexVolume", List.of("driver")),
                    Map.entry("gcePersistentDisk", List.of("pdName")),
                    Map.entry("glusterfs", List.of("endpoints", "path")),
                    Map.entry("hostPath", List.of("path")),
                    Map.entry("iscsi", List.of("targetPortal")),
                    Map.entry("local", List.of("path")),
                    Map.entry("nfs", List.of("server", "path")),
                    Map.entry("photonPersistentDisk", List.of("pdID")),
                    Map.entry("portworxVolume", List.of("volumeID")),
                    Map.entry("rbd", List.of("monitors", "image")),
                    Map.entry("scaleIO", List.of("gateway", "system", "volumeName")),
                    Map.entry("storageos", List.of("volumeName")),
                    Map.entry("vsphereVolume", List.of("volumePath")));

    private final Field source;
    private final boolean persistent;

    private VolumeDrivers(String type, Field owner, boolean persistent) {
        // Upstream's errors have an older name for this type.
        String shown = type.equals("gcePersistentDisk") ? "persistentDisk" : type;
        this.source = owner.at(type).called(owner.at(shown).path());
        this.persistent = persistent;
    }

    /** Checks the source of a pod's volume that is in the field {@code type}. */
    public static void ofPod(String type, Field volume) {
        new VolumeDrivers(type, volume, false).validate(type);
        if (type.equals("iscsi")) {
            IscsiRules.ofPod(volume);
        }
    }

    /** The same for the spec of the PersistentVolume with this name. */
    static void ofVolume(String type, Field spec, String name) {
        new VolumeDrivers(type, spec, true).validate(type);
        if (type.equals("iscsi")) {
            IscsiRules.ofVolume(spec.at(type), name);
        }
    }

    private void validate(String type) {
        REQUIRED.getOrDefault(type, List.of()).forEach(field -> source.at(field).needed());
        switch (type) {
            case "awsElasticBlockStore", "gcePersistentDisk" -> partition(source.at("partition"));
            case "azureDisk" -> azureDisk();
            case "azureFile" -> source.at("secretNamespace").whenSet(Field::needed);
            case "cinder" -> secret(source.at("secretRef"));
            case "csi" -> csi();
            case "fc" -> fibreChannel();
            case "flexVolume" -> source.at("options").entries().forEach(VolumeDrivers::flexOption);
            case "flocker" -> flocker();
            case "glusterfs" ->
                    source.at("endpointsNamespace").ifSet(VolumeDrivers::glusterNamespace);
            case "hostPath", "local" -> hostPath();
            case "nfs" ->
                    source.at("path")
                            .follows(path ->
                                    path.startsWith("/")
                                            ? List.of()
                                            : List.of("must be an absolute path"));
            case "quobyte" -> quobyte();
            case "storageos" -> storageOs();
            default -> {}
        }
    }

    private void hostPath() {
        if (!source.at("path").empty()) {
            source.at("path").follows(PathRules::noBacksteps);
            source.at("type").optionalOneOf(HOST_PATH_TYPES);
        }
    }

    private static void partition(Field partition) {
        if (partition.number() != 0) {
            partition.between(1, MAX_UNIT);
        }
    }

    private void secret(Field reference) {
        if (reference.set()) {
            reference.at("name").needed();
            if (persistent) {
                reference.at("namespace").needed();
            }
        }
    }

    private void azureDisk() {
        source.at("cachingMode").optionalOneOf(List.of("None", "ReadOnly", "ReadWrite"));
        source.at("kind").optionalOneOf(List.of("Dedicated", "Managed", "Shared"));
        boolean managed = source.at("kind").text().equals("Managed");
        String form =
                managed
                        ? "/subscriptions/{sub-id}/resourcegroups/{group-name}"
                                + "/providers/microsoft.compute/disks/{disk-id}"
                        : "https://{account-name}.blob.core.windows.net"
                                + "/{container-name}/{disk-name}.vhd";
        Field uri = source.at("diskURI");
        if (source.at("kind").set()
                && !uri.text().startsWith(form.substring(0, form.indexOf('{')))) {
            uri.alwaysOneOf(List.of(form));
        }
    }

    private void csi() {
        csiName(source.at("driver"));
        if (!persistent) {
            Field reference = source.at("nodePublishSecretRef");
            secret(reference);
            source.holding(reference.value()).at("name").unlessEmpty(NameRules::dns1123Subdomain);
            return;
        }
        source.at("volumeHandle").needed();
        for (String use :
                List.of("controllerPublish", "controllerExpand", "nodePublish", "nodeExpand")) {
            Field reference = source.at(use + "SecretRef");
            if (reference.set()) {
                reference.at("name").needed(NameRules::dns1123Subdomain);
                reference.at("namespace").needed(NameRules::dns1123Label);
            }
        }
    }

    /** Checks the name of a CSI driver. */
    public static void csiName(Field name) {
        if (name.empty()) {
            name.required("");
            return;
        }
        if (name.text().length() > DRIVER_LENGTH) {
            name.tooLong(DRIVER_LENGTH);
        }
        name.follows(text -> NameRules.dns1123Subdomain(text.toLowerCase(Locale.ROOT)));
    }

    private void fibreChannel() {
        Field targets = source.at("targetWWNs");
        if (targets.empty()) {
            if (source.at("wwids").empty()) {
                targets.required("must specify either targetWWNs or wwids, but not both");
            }
            return;
        }
        if (!source.at("wwids").empty()) {
            targets.invalid("targetWWNs and wwids can not be specified simultaneously");
        }
        if (!source.at("lun").set()) {
            source.at("lun").required("lun is required if targetWWNs is specified");
        }
        source.at("lun").between(0, MAX_UNIT);
    }

    /** The kubelet tells a driver about the pod in options with these domains. */
    private static void flexOption(String key, Field option) {
        String domain = "." + key.split("/", 2)[0].toLowerCase(Locale.ROOT);
        if (domain.endsWith(".kubernetes.io") || domain.endsWith(".k8s.io")) {
            option.invalid(key, "kubernetes.io and k8s.io namespaces are reserved");
        }
    }

    private void flocker() {
        Field name = source.at("datasetName");
        boolean byId = !source.at("datasetUUID").empty();
        if (name.empty() && !byId) {
            source.required("one of datasetName and datasetUUID is required");
        } else if (!name.empty() && byId) {
            source.invalid(
                    "resource", "datasetName and datasetUUID can not be specified simultaneously");
        }
        if (name.text().contains("/")) {
            name.invalid("must not contain '/'");
        }
    }

    private static List<String> glusterNamespace(String name) {
        return name.isEmpty()
                ? List.of("if the endpointnamespace is set, it must be a valid namespace name")
                : NameRules.dns1123Label(name);
    }

    private void quobyte() {
        String pairs = "must be a host:port pair or multiple pairs separated by commas";
        Field registry = source.at("registry");
        if (registry.empty()) {
            registry.required(pairs);
        } else if (source.at("tenant").bytes() > MAX_TENANT_BYTES) {
            source.at("tenant")
                    .required("must be a UUID and may not exceed a length of 64 characters");
        } else if (!Arrays.stream(registry.text().split(",", -1))
                .allMatch(HOST_AND_PORT.asMatchPredicate())) {
            registry.invalid(pairs);
        }
        source.at("volume").needed();
    }

    private void storageOs() {
        source.at("volumeName").unlessEmpty(NameRules::dns1123Label);
        source.at("volumeNamespace").unlessEmpty(NameRules::dns1123Label);
        secret(source.at("secretRef"));
    }
}
