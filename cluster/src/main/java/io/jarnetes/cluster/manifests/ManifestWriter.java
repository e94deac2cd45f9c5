package io.jarnetes.cluster.manifests;

import io.jarnetes.base.KubernetesBuild;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.etcd.server.config.EtcdConfig.Compatibility;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.Digests;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the command lines of {@code up} into manifests, without undoing the user's edits. */
public record ManifestWriter(Manifests manifests) {

    private static final String ETCD_CERTS = "pki/etcd";

    private static final String POD =
            """
            apiVersion: v1
            kind: Pod
            metadata:
              annotations:
                jarnetes.io/original: %7$s
              labels:
                component: %1$s
                tier: control-plane
              name: %2$s
              namespace: kube-system
            spec:
              containers:
              - command:
                - %1$s
            %3$s    image: jarnetes/%1$s:%4$s
                name: %1$s
                volumeMounts:
            %5$s  hostNetwork: true
              priorityClassName: system-node-critical
              volumes:
            %6$s\
            """;

    /**
     * Brings a component's manifest up to date, or writes its first one.
     *
     * @param args the arguments that the component would get without static Pods
     * @throws UserException if the user has removed or broken the manifest
     */
    public Manifest update(String component, String program, List<String> args) {
        Manifest usual = usual(component, program, args);
        Manifest manifest = merged(usual);
        Path original = manifests.state("originals").resolve(usual.originalId());
        if (Files.notExists(original)) {
            Manifests.write(
                    original,
                    usual.text()
                            + Manifests.ROOT
                            + ": "
                            + ManifestEdit.scalar(manifests.dir().toString())
                            + "\n");
        }
        if (Files.notExists(manifests.lastHealthy(component))) {
            Manifests.write(manifest.file(), manifest.text());
            manifests.keep(usual);
        } else if (isOutdated(manifest)) {
            Manifests.write(manifest.file(), manifest.text());
        }
        return manifest;
    }

    /** Compares only the original IDs: any other difference is a new edit by the user. */
    private static boolean isOutdated(Manifest merged) {
        Manifest there = Manifest.read(merged.file());
        return there.isValid() && !there.originalId().equals(merged.originalId());
    }

    /** The manifest that {@link #update} would give. Nothing is written. */
    public Manifest preview(String component, String program, List<String> args) {
        return merged(usual(component, program, args));
    }

    /** Rewrites a manifest with other flags. They stay sorted, so the edit doesn't stand out. */
    public Manifest changeFlags(String component, Map<String, String> set, List<String> remove) {
        Manifest before =
                manifests
                        .find(component)
                        .orElseThrow(() -> new UserException(manifests.whyUnusable(component)));
        List<String> args = new ArrayList<>(manifests.args(before));
        for (String name : remove) {
            if (!args.removeIf(word -> Manifest.nameOf(word).equals(name))) {
                throw new UserException(before.fileName() + " has no --" + name);
            }
        }
        args.removeIf(word -> set.containsKey(Manifest.nameOf(word)));
        set.forEach((name, value) -> args.add("--" + name + "=" + value));
        // A flag of etcd may name any file of the PKI, and its container must then see that.
        Path pki = manifests.dir().resolve("pki");
        boolean leavesOwnFolder =
                args.stream()
                        .filter(Manifest::namesFile)
                        .map(word -> Path.of(Manifest.valueOf(word)))
                        .anyMatch(file ->
                                file.startsWith(pki) && !file.startsWith(pki.resolve("etcd")));
        ManifestEdit edit =
                new ManifestEdit(
                        usual(
                                component,
                                before.program(),
                                args,
                                leavesOwnFolder ? "pki" : ETCD_CERTS));
        edit.setOriginal(before.originalId());
        Manifest edited = edit.result();
        Manifests.write(edited.file(), edited.text());
        return edited;
    }

    /** Says which flags of {@code up} the manifest overrides. */
    public Optional<String> describeOverrides(Manifest manifest) {
        return describeOverrides(manifest, manifests.original(manifest));
    }

    /** Says which of these arguments the result of {@link #preview} overrides. */
    public Optional<String> describeOverrides(
            Manifest manifest, String program, List<String> args) {
        return describeOverrides(manifest, usual(manifest.key(), program, args));
    }

    private static Optional<String> describeOverrides(Manifest manifest, Manifest usual) {
        List<String> changes =
                manifest.differingFlags(usual).stream()
                        .filter(name -> !usual.flag(name).isEmpty())
                        .map(name -> ManifestReview.change(usual, manifest, name))
                        .toList();
        return changes.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "%s overrides flags of `up`: %s"
                                .formatted(manifest.fileName(), String.join(", ", changes)));
    }

    private Manifest merged(Manifest usual) {
        Optional<Manifest> found = manifests.find(usual.key());
        return found.isEmpty() && Files.notExists(manifests.lastHealthy(usual.key()))
                ? usual
                : found.filter(Manifest::isValid)
                        .map(manifest -> merge(manifest, usual))
                        .orElseThrow(() -> new UserException(manifests.whyUnusable(usual.key())));
    }

    Manifest merge(Manifest manifest, Manifest usual) {
        if (manifest.originalId().equals(usual.originalId())) {
            return manifest;
        }
        Manifest original = manifests.original(manifest);
        String root = original.root();
        // If the original is lost, all differences count as the user's edits.
        Manifest base = root.isEmpty() ? usual : moved(original, root);
        Manifest theirs = moved(manifest, root);
        ManifestEdit edit = new ManifestEdit(theirs);
        for (String name : base.differingFlags(usual)) {
            List<String> old = base.flag(name);
            List<String> now = usual.flag(name);
            if (old.size() == 1 && now.size() == 1) {
                theirs.flag(name)
                        .forEach(word ->
                                edit.replace(
                                        word, updateValue(word, old.getFirst(), now.getFirst())));
            } else if (theirs.flag(name).equals(old)) {
                old.forEach(edit::removeFlag);
                now.reversed().forEach(edit::addFlag);
            }
        }
        edit.replace(Trees.text(base.container(), "image"), Trees.text(usual.container(), "image"));
        edit.setOriginal(usual.originalId());
        return edit.result();
    }

    /**
     * Updates a flag's value. In a list that the user has edited, only the items that we wrote are
     * updated.
     */
    private static String updateValue(String word, String old, String now) {
        List<String> before = List.of(Manifest.valueOf(old).split(",", -1));
        List<String> after = List.of(Manifest.valueOf(now).split(",", -1));
        if (word.equals(old) || before.size() != after.size()) {
            return word.equals(old) ? now : word;
        }
        return Manifest.withValue(
                word,
                Stream.of(Manifest.valueOf(word).split(",", -1))
                        .map(item -> before.contains(item) ? after.get(before.indexOf(item)) : item)
                        .collect(Collectors.joining(",")));
    }

    /**
     * Rewrites the paths after the data directory was moved or copied, so that they don't point at
     * the old one.
     */
    private Manifest moved(Manifest manifest, String root) {
        return manifest.withoutLink(root).withPathsMoved(root, manifests.dir().toString());
    }

    /** Points a member's manifest at its usual folder again, where a restore has put its data. */
    public void useUsualFolder(String member) {
        Path usual = manifests.dir().resolve(member);
        for (Optional<Manifest> found : List.of(manifests.find(member), manifests.saved(member))) {
            found.filter(Manifest::isValid)
                    .ifPresent(manifest -> {
                        Manifest original = manifests.original(manifest);
                        List<String> wanted = original.flag(Manifests.DATA_DIR);
                        if (!wanted.isEmpty()
                                && !manifests
                                        .path(manifest, Manifests.DATA_DIR)
                                        .equals(Optional.of(usual))) {
                            Manifests.write(
                                    manifest.file(),
                                    withFolder(
                                                    manifest.withoutLink(original.root()),
                                                    wanted.getLast())
                                            .text());
                        }
                    });
        }
    }

    private static Manifest withFolder(Manifest manifest, String flag) {
        String folder = Manifest.valueOf(flag);
        ManifestEdit edit = new ManifestEdit(manifest);
        manifest.mounted(folder).ifPresent(host -> edit.replace(host, folder));
        for (String word : manifest.flag(Manifests.DATA_DIR)) {
            manifest.mounted(Manifest.valueOf(word)).ifPresent(host -> edit.replace(host, folder));
            edit.replace(Manifest.valueOf(word), folder);
            edit.replace(word, flag);
        }
        return edit.result();
    }

    private Manifest usual(String component, String program, List<String> args) {
        return usual(component, program, args, ETCD_CERTS);
    }

    private Manifest usual(String component, String program, List<String> args, String etcdCerts) {
        Path dir = manifests.dir();
        boolean etcd = program.equals("etcd");
        StringBuilder flags = new StringBuilder();
        for (String word : args.stream().sorted(Comparator.comparing(Manifest::nameOf)).toList()) {
            flags.append("    - ").append(ManifestEdit.scalar(inKubeadmsForm(word))).append('\n');
        }
        StringBuilder mounts = new StringBuilder();
        StringBuilder volumes = new StringBuilder();
        new TreeMap<>(
                        etcd
                                ? Map.of("etcd-certs", etcdCerts, "etcd-data", component)
                                : Map.of("k8s-certs", "pki"))
                .forEach((name, folder) -> {
                    String path = ManifestEdit.scalar(onNode(dir.resolve(folder)));
                    mounts.append("    - mountPath: %s\n      name: %s\n".formatted(path, name));
                    volumes.append(
                            "  - hostPath:\n      path: %s\n      type: DirectoryOrCreate\n    name: %s\n"
                                    .formatted(path, name));
                });
        String version = etcd ? Compatibility.V3_6.version() : KubernetesBuild.VERSION;
        // The letter keeps YAML from reading a number.
        String id = "m" + Digests.sha256Hex(dir + version + flags + POD).substring(0, 12);
        return Manifest.parse(
                manifests.file(component),
                POD.formatted(
                        program, Manifest.podName(component), flags, version, mounts, volumes, id));
    }

    private String inKubeadmsForm(String flag) {
        if (Manifest.namesFile(flag)) {
            return Manifest.withValue(flag, onNode(Path.of(Manifest.valueOf(flag))));
        }
        return flag.contains("=") ? flag : flag + "=true";
    }

    /** The file's path as the user's shell sees it. */
    private String onNode(Path file) {
        String path = file.toAbsolutePath().normalize().toString();
        return Manifest.below(manifests.dir().toString(), path)
                .filter(_ -> manifests.inLab())
                .map(rest -> rest.replace('\\', '/'))
                .map(rest ->
                        (rest.startsWith("/etcd-") ? Manifests.LAB_DATA : Manifests.LAB_CONFIG)
                                + rest)
                .orElse(path);
    }
}
