package io.jarnetes.cluster.manifests;

import io.jarnetes.cluster.manifests.RealNode.Fault;
import io.jarnetes.kubemodel.Trees;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** Finds the mistakes in a manifest's volumes that would break a real container. */
final class Mounts {

    private static final List<String> WRITTEN = List.of(Manifests.DATA_DIR, "audit-log-path");

    private final Manifests manifests;
    private final Manifest original;
    private final Manifest manifest;

    Mounts(Manifests manifests, Manifest edited) {
        this.manifests = manifests;
        this.original = manifests.original(edited);
        this.manifest = edited.withoutLink(original.root());
    }

    List<Fault> faults() {
        List<Fault> faults = new ArrayList<>();
        for (String flag : unmounted()) {
            faults.add(
                    new Fault(
                            flag,
                            "no hostPath volume is mounted at the path of " + flag,
                            "mount one there, or use a path in volumeMounts"));
        }
        for (String flag : readOnly()) {
            faults.add(
                    new Fault(
                            "volumeMounts",
                            "the path of " + flag + " is in a read-only mount",
                            "remove its readOnly"));
        }
        for (String volume : mistyped()) {
            faults.add(
                    new Fault(
                            "volumes",
                            "the hostPath of the volume "
                                    + volume
                                    + " is missing or not of its type",
                            "correct its path or its type"));
        }
        return faults;
    }

    /** The flags whose files are outside the volumes, unless that was so in the original too. */
    private List<String> unmounted() {
        List<String> usual = unmounted(original);
        return unmounted(manifest).stream().filter(flag -> !usual.contains(flag)).toList();
    }

    private static List<String> unmounted(Manifest manifest) {
        // Every container has these devices.
        return fileFlags(
                manifest,
                word ->
                        !Manifest.valueOf(word).matches("/dev/(null|stdout|stderr)")
                                && manifest.mounted(Manifest.valueOf(word)).isEmpty());
    }

    /** The flags whose files the program writes, although their mount is read-only. */
    private List<String> readOnly() {
        return fileFlags(
                manifest,
                word ->
                        WRITTEN.contains(Manifest.nameOf(word))
                                && manifest.mountOf(Manifest.valueOf(word))
                                        .filter(mount -> Trees.flag(mount, "readOnly"))
                                        .isPresent());
    }

    private static List<String> fileFlags(Manifest manifest, Predicate<String> wanted) {
        return manifest.args().stream()
                .filter(Manifest::namesFile)
                .filter(wanted)
                .map(word -> "--" + Manifest.nameOf(word))
                .toList();
    }

    /** The mounted volumes whose hostPath isn't what its {@code type} demands. */
    private List<String> mistyped() {
        return manifest.container()
                .path("volumeMounts")
                .valueStream()
                .map(manifest::volumeOf)
                .filter(volume -> !fitsItsType(volume.path("hostPath")))
                .map(volume -> Trees.text(volume, "name"))
                .distinct()
                .toList();
    }

    private boolean fitsItsType(JsonNode hostPath) {
        Path path;
        try {
            path = Path.of(manifests.local(original, Trees.text(hostPath, "path")));
        } catch (InvalidPathException e) {
            return false;
        }
        return switch (Trees.text(hostPath, "type")) {
            case "" -> true;
            case "Directory" -> Files.isDirectory(path);
            case "File" -> Files.isRegularFile(path);
            case "DirectoryOrCreate" -> Files.isDirectory(path) || !Files.exists(path);
            // A kubelet creates the file, but not its folder.
            case "FileOrCreate" ->
                    !Files.isDirectory(path) && Files.isDirectory(path.resolveSibling(""));
            default -> Files.exists(path) && !Files.isDirectory(path) && !Files.isRegularFile(path);
        };
    }
}
