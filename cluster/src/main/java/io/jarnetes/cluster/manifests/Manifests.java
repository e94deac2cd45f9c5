package io.jarnetes.cluster.manifests;

import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.ComponentOptions;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.os.Folders;
import io.jarnetes.os.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The manifests of a data directory. Every call reads the files anew. */
public record Manifests(Path dir) {

    public static final String DATA_DIR = "data-dir";
    public static final String ENCRYPTION = "encryption-provider-config";

    /**
     * A shell may reach the data directory through a link of this name beside it. In a manifest, a
     * path through that link keeps its meaning when the link moves on to another directory.
     */
    public static final String LINK = ".current";

    /** In a lab's tools shell, both of these are the data directory. */
    static final String LAB_CONFIG = "/etc/kubernetes";

    static final String LAB_DATA = "/var/lib";

    /** The field in which an original manifest records the path of the data directory. */
    static final String ROOT = "dataDirectory";

    private static final String STATE = "static-pods";

    /** Empty unless the directory was started with {@code --static-pods}. */
    public static Optional<Manifests> of(Path dir) {
        return Files.isDirectory(dir.resolve(STATE))
                ? Optional.of(new Manifests(dir.toAbsolutePath().normalize()))
                : Optional.empty();
    }

    /** Records in the data directory that static Pods are enabled. */
    public static void enable(Path dir, boolean inLab) {
        if (of(dir).isEmpty()) {
            write(dir.resolve(STATE).resolve(inLab ? "lab" : "host"), "");
        }
    }

    /** Refuses a start that would ignore our manifests, which may point etcd at other data. */
    public void requireUnused() {
        if (Files.exists(folder())
                && files().stream().anyMatch(file -> !file.originalId().isEmpty())) {
            throw new UserException(
                    "this cluster had static Pods, but %s is missing; start with --static-pods, or move %s away to ignore the manifests"
                            .formatted(dir.resolve(STATE), folder()));
        }
    }

    boolean inLab() {
        return Files.exists(state("lab"));
    }

    Path state(String name) {
        return dir.resolve(STATE).resolve(name);
    }

    public Path folder() {
        return dir.resolve("manifests");
    }

    /** Where a component's manifest usually is. */
    public Path file(String component) {
        return folder().resolve(Manifest.podName(component) + ".yaml");
    }

    /**
     * The manifest with which the component was last healthy. The file exists from the component's
     * first start.
     */
    public Path lastHealthy(String component) {
        return state(Manifest.podName(component) + ".yaml");
    }

    /** Reads all files that aren't hidden, as a kubelet does. A missing folder counts as empty. */
    public List<Manifest> files() {
        return filesIn(folder()).stream().map(Manifest::validated).toList();
    }

    private static List<Manifest> filesIn(Path folder) {
        try (Stream<Path> files = Folders.list(folder)) {
            return files.filter(file -> !String.valueOf(file.getFileName()).startsWith("."))
                    .filter(Files::isRegularFile)
                    .sorted()
                    .map(Manifest::read)
                    .toList();
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        } catch (IOException e) {
            throw UserException.because(folder + " can't be read", e);
        }
    }

    /**
     * The manifests in effect, by key. If several define the same Pod, the file named after the Pod
     * wins.
     */
    public static Map<String, Manifest> chosen(List<Manifest> files) {
        Map<String, Manifest> chosen = new TreeMap<>();
        for (Manifest file : files) {
            if (file.fileName().matches(".*\\.(yaml|yml|json)")) {
                chosen.merge(
                        file.key(),
                        file,
                        (first, next) -> hasPodsName(next) && !hasPodsName(first) ? next : first);
            }
        }
        return chosen;
    }

    private static boolean hasPodsName(Manifest file) {
        return !file.isValid() || file.stem().equals(Trees.name(file.pod()));
    }

    /** A component's manifest, even if it is invalid. */
    public Optional<Manifest> find(String component) {
        return Optional.ofNullable(chosen(files()).get(component));
    }

    /** Why a component has no valid manifest. */
    public String whyUnusable(String component) {
        return find(component)
                .map(found ->
                        "the manifest %s is invalid: %s".formatted(found.file(), found.error()))
                .orElse(
                        "%s has no manifest for the Pod kube-system/%s"
                                .formatted(folder(), Manifest.podName(component)));
    }

    /**
     * The component's manifest, or else its last healthy one, which still says where its data is.
     */
    Optional<Manifest> known(String component) {
        return find(component).filter(Manifest::isValid).or(() -> saved(component));
    }

    Optional<Manifest> saved(String component) {
        return Optional.of(Manifest.read(lastHealthy(component))).filter(Manifest::isValid);
    }

    /**
     * The manifest as {@code up} wrote it. If the user has removed the annotation, that of the last
     * healthy manifest is used.
     */
    Manifest original(Manifest manifest) {
        return namedOriginal(manifest)
                .or(() -> saved(manifest.key()).flatMap(this::namedOriginal))
                .orElse(manifest);
    }

    private Optional<Manifest> namedOriginal(Manifest manifest) {
        return Optional.of(manifest.originalId())
                .filter(id -> id.matches("\\w+"))
                .map(id -> Manifest.read(state("originals").resolve(id)))
                .filter(Manifest::isValid);
    }

    /** The manifest's arguments, with container paths translated to local paths. */
    public List<String> args(Manifest edited) {
        Manifest original = original(edited);
        Manifest manifest = edited.withoutLink(original.root());
        return manifest.args().stream()
                .map(word -> {
                    if (!Manifest.namesFile(word)) {
                        return word;
                    }
                    String path =
                            manifest.mounted(Manifest.valueOf(word)).orElse(Manifest.valueOf(word));
                    return "--" + Manifest.nameOf(word) + "=" + local(original, path);
                })
                .toList();
    }

    /** Translates a path on the node, as the user's shell sees it, to a path of this process. */
    String local(Manifest original, String path) {
        List<String> roots = new ArrayList<>(inLab() ? List.of(LAB_CONFIG, LAB_DATA) : List.of());
        roots.addFirst(original.root());
        return roots.stream()
                .flatMap(root -> Manifest.below(root, path).stream())
                .findFirst()
                .map(rest -> dir + rest)
                .orElse(path);
    }

    /**
     * Copies --leader-elect, --controllers and --etcd-prefix from the manifests into the options,
     * so that checks know which Leases, ServiceAccounts and keys to expect.
     */
    public static ClusterSpec followed(ClusterSpec options) {
        Manifests all = of(options.dataDir()).orElse(null);
        if (all == null) {
            return options;
        }
        Map<String, List<String>> args = new HashMap<>(options.components().args());
        for (String name : List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler")) {
            all.known(name)
                    .ifPresent(manifest ->
                            args.put(
                                    name,
                                    manifest.args().stream()
                                            .filter(word ->
                                                    word.matches(
                                                            "--(leader-elect|controllers|etcd-prefix)(=.*)?"))
                                            .toList()));
        }
        return options.withComponents(
                new ComponentOptions(false, args, options.components().checkPods()));
    }

    /** The absolute path that a flag of a component names. */
    public Optional<Path> path(String component, String flag) {
        return known(component).flatMap(manifest -> path(manifest, flag));
    }

    public Optional<Path> path(Manifest manifest, String flag) {
        try {
            return args(manifest).reversed().stream()
                    .filter(word -> Manifest.nameOf(word).equals(flag))
                    .findFirst()
                    .map(word -> Path.of(Manifest.valueOf(word)).normalize())
                    .filter(Path::isAbsolute);
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    /** The folder with a member's data, with or without manifests. */
    public static Path memberFolder(Path dir, String member) {
        return of(dir).flatMap(all -> all.path(member, DATA_DIR)).orElse(dir.resolve(member));
    }

    /**
     * The other member whose data is in the folder that this member's manifest names. That happens
     * when a user copies a manifest for a new member, and such data must never be called old.
     */
    public static Optional<String> folderOwner(Path dir, String member) {
        Path folder = memberFolder(dir, member);
        // Every member has a last healthy manifest, from its first start until its removal.
        return of(dir).stream()
                .flatMap(all -> filesIn(all.dir().resolve(STATE)).stream())
                .filter(saved -> saved.program().equals("etcd"))
                .map(Manifest::key)
                .filter(other -> !other.equals(member) && memberFolder(dir, other).equals(folder))
                .findFirst();
    }

    /** Saves the manifest as its component's last healthy one. */
    public void keep(Manifest manifest) {
        if (saved(manifest.key()).filter(old -> old.text().equals(manifest.text())).isEmpty()) {
            write(lastHealthy(manifest.key()), manifest.text());
        }
    }

    /** Whether the last healthy manifest can't run, as one that an earlier release has saved. */
    public boolean isSavedInvalid(String component) {
        return saved(component)
                .filter(saved ->
                        PodValidation.refusal(saved).isPresent()
                                || !new RealNode(this).faults(saved).isEmpty())
                .isPresent();
    }

    /**
     * Deletes the last healthy manifest of a removed member. A new member of that name then gets a
     * first manifest, unless the user has one for it. The user's manifest stays, as on a real node,
     * and is copied to {@code static-pods/removed}.
     */
    public void forget(String member) {
        if (Files.notExists(lastHealthy(member))) {
            return;
        }
        find(member)
                .ifPresent(manifest ->
                        write(state("removed").resolve(manifest.fileName()), manifest.text()));
        try {
            Files.deleteIfExists(lastHealthy(member));
        } catch (IOException e) {
            throw UserException.because(lastHealthy(member) + " can't be deleted", e);
        }
    }

    static void write(Path file, String text) {
        Path part = file.resolveSibling("." + file.getFileName() + ".part");
        try {
            Files.createDirectories(file.resolveSibling(""));
            Files.deleteIfExists(part);
            Platform.current().createPrivate(part);
            Files.writeString(part, text, StandardOpenOption.WRITE, StandardOpenOption.DSYNC);
            Platform.current().rename(part, file);
        } catch (IOException e) {
            throw UserException.because(file + " can't be written", e);
        }
    }
}
