package io.jarnetes.controllermanager.volume;

import io.jarnetes.kubeclient.VolumeRules;
import io.jarnetes.kubemodel.objects.storage.PersistentVolume;
import java.util.Map;
import java.util.Optional;

/** What has become of the volume plugins that are or were built into upstream. */
final class InTreePlugins {

    private static final String PREFIX = "kubernetes.io/";
    private static final String HOST_PATH = PREFIX + "host-path";
    private static final String NFS = PREFIX + "nfs";

    /** The only directories that upstream's host path plugin would delete. */
    private static final String DELETABLE = "/tmp/";

    private static final Map<String, String> DRIVERS =
            Map.of(
                    PREFIX + "aws-ebs", "ebs.csi.aws.com",
                    PREFIX + "azure-disk", "disk.csi.azure.com",
                    PREFIX + "azure-file", "file.csi.azure.com",
                    PREFIX + "cinder", "cinder.csi.openstack.org",
                    PREFIX + "gce-pd", "pd.csi.storage.gke.io",
                    PREFIX + "portworx-volume", "pxd.portworx.com",
                    PREFIX + "vsphere-volume", "csi.vsphere.vmware.com");

    private InTreePlugins() {}

    /** The CSI driver that has replaced a plugin. */
    static Optional<String> driver(String plugin) {
        return Optional.ofNullable(DRIVERS.get(plugin));
    }

    /** The external provisioner that serves a class's {@code provisioner}; empty for none. */
    static Optional<String> external(String provisioner) {
        return provisioner.startsWith(PREFIX) ? driver(provisioner) : Optional.of(provisioner);
    }

    static String unknown(String plugin) {
        return "no volume plugin matched name: " + plugin;
    }

    /** Whether it is up to an external provisioner to delete the volume. */
    static boolean deletedExternally(PersistentVolume volume) {
        String provisioner = volume.annotation(VolumeRules.PROVISIONED_BY);
        return provisioner.isEmpty() ? volume.hasDriver() : external(provisioner).isPresent();
    }

    /** Upstream's reason not to delete a volume; empty if it can be. We never delete files. */
    static Optional<String> refusalToDelete(PersistentVolume volume) {
        String plugin = volume.annotation(VolumeRules.PROVISIONED_BY);
        if (!plugin.isEmpty() && !plugin.equals(HOST_PATH)) {
            return Optional.of(
                    plugin.equals(NFS) ? "no deletable volume plugin matched" : unknown(plugin));
        }
        String path = volume.hostPath();
        if (path.isEmpty()) {
            return Optional.of(
                    "error getting deleter volume plugin for volume \"%s\": no %svolume plugin matched"
                            .formatted(
                                    volume.name(),
                                    volume.present("spec", "nfs") ? "deletable " : ""));
        }
        int start = path.indexOf(DELETABLE);
        return start >= 0 && path.length() > start + DELETABLE.length()
                ? Optional.empty()
                : Optional.of(
                        "host_path deleter only supports /tmp/.+ but received provided " + path);
    }
}
