package io.jarnetes.cluster.manifests;

import io.jarnetes.base.output.Sentence;
import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.SavedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The manifest file of one static Pod.
 *
 * @param pod must not be changed; empty if there is an error
 * @param error why the file isn't a Pod; empty if it is one
 */
public record Manifest(Path file, String text, ObjectNode pod, String error) {

    static final String ORIGINAL = "jarnetes.io/original";

    private static final int LIMIT_BYTES = 1 << 20;

    static Manifest read(Path file) {
        try {
            if (Files.size(file) > LIMIT_BYTES) {
                throw new IOException("it is larger than 1 MiB");
            }
            return parse(file, SavedText.read(file));
        } catch (IOException e) {
            return invalid(file, "", Sentence.of(e));
        }
    }

    /** Checks only that the text is a Pod; see {@link #validated}. */
    static Manifest parse(Path file, String text) {
        try {
            JsonNode pod = Yaml.read(text.getBytes(StandardCharsets.UTF_8)).tree();
            return Trees.text(pod, "apiVersion").equals("v1")
                            && Trees.text(pod, "kind").equals("Pod")
                    ? new Manifest(file, text, (ObjectNode) pod, "")
                    : invalid(file, text, "it must have apiVersion: v1 and kind: Pod");
        } catch (IOException e) {
            return invalid(file, text, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Marks this manifest as invalid if a kubelet would refuse it. Only the user's manifests are
     * validated. Earlier releases saved some invalid ones as healthy, and those still say where a
     * member's data is.
     */
    Manifest validated() {
        return isValid()
                ? PodValidation.refusal(this).map(why -> invalid(file, text, why)).orElse(this)
                : this;
    }

    private static Manifest invalid(Path file, String text, String why) {
        return new Manifest(file, text, Trees.object(), why.replaceAll("\\s+", " "));
    }

    /** The first member has kubeadm's name, because courses use it. */
    static String podName(String component) {
        return component.equals("etcd-1") ? "etcd" : component;
    }

    public boolean isValid() {
        return error.isEmpty();
    }

    public String fileName() {
        return String.valueOf(file.getFileName());
    }

    String stem() {
        return fileName().replaceFirst("\\.[^.]*$", "");
    }

    /**
     * The component's name, or NAMESPACE/NAME for any other Pod. An invalid manifest is identified
     * by its file name.
     */
    public String key() {
        String name = isValid() ? Trees.name(pod) : stem();
        String namespace = isValid() ? Trees.namespace(pod) : "kube-system";
        if (namespace.equals("kube-system")
                && name.matches("etcd(-\\d+)?|kube-(apiserver|controller-manager|scheduler)")) {
            return name.equals("etcd") ? "etcd-1" : name;
        }
        return (namespace.isEmpty() ? "default" : namespace) + "/" + name;
    }

    public boolean isComponent() {
        return !key().contains("/");
    }

    /**
     * The Pod without the containers that never start: a component runs only the first container.
     */
    public ObjectNode running() {
        ObjectNode copy = pod.deepCopy();
        if (isComponent()) {
            Trees.child(copy, "spec")
                    .without("initContainers")
                    .putArray("containers")
                    .add(container());
        }
        return copy;
    }

    JsonNode container() {
        return pod.at("/spec/containers/0");
    }

    String originalId() {
        return Trees.text(pod, "metadata", "annotations", ORIGINAL);
    }

    /** The data directory for which {@code up} wrote this original; empty in any other manifest. */
    String root() {
        return Trees.text(pod, Manifests.ROOT);
    }

    /** This manifest with each path through {@link Manifests#LINK} as a path below the root. */
    Manifest withoutLink(String root) {
        return text.contains(Manifests.LINK)
                ? withPathsMoved(root.replaceFirst("[^/\\\\]+$", Manifests.LINK), root)
                : this;
    }

    /** Rewrites the paths below one folder, in the flags and in the volumes. */
    Manifest withPathsMoved(String from, String to) {
        UnaryOperator<String> move = path -> below(from, path).map(rest -> to + rest).orElse(path);
        ManifestEdit edit = new ManifestEdit(this);
        edit.replaceAll(word ->
                namesFile(word) ? withValue(word, move.apply(valueOf(word))) : move.apply(word));
        return edit.result();
    }

    /** The first word of the container's command; empty if there is no command. */
    public String program() {
        return container().at("/command/0").asString("");
    }

    /** The words after the program, with each flag and its value as one word. */
    List<String> args() {
        List<String> words =
                new ArrayList<>(Trees.texts(container(), "command").stream().skip(1).toList());
        words.addAll(Trees.texts(container(), "args"));
        List<String> args = new ArrayList<>();
        for (String word : words) {
            boolean isValue =
                    !word.startsWith("-") && !args.isEmpty() && args.getLast().matches("-[\\w-]+");
            args.add(isValue ? args.removeLast() + "=" + word : word);
        }
        return args;
    }

    /** All arguments that set this flag. */
    public List<String> flag(String name) {
        return args().stream().filter(word -> nameOf(word).equals(name)).toList();
    }

    /** The last value of a flag, which is the one that counts; empty if the flag isn't set. */
    public String value(String name) {
        return flag(name).isEmpty() ? "" : valueOf(flag(name).getLast());
    }

    /**
     * The URLs in a flag's list, without the members' names before them. Each way to write the
     * loopback address becomes 127.0.0.1.
     */
    public List<String> urls(String name) {
        return flag(name).stream()
                .flatMap(word -> Stream.of(valueOf(word).split(",", -1)))
                .map(item -> onLoopback(valueOf(item)))
                .toList();
    }

    /** The URL in the form that {@link #urls} returns. */
    public static String onLoopback(String url) {
        return url.replaceFirst("//(localhost|0\\.0\\.0\\.0):", "//127.0.0.1:");
    }

    /** Whether this member of etcd drops all others when it starts. */
    public boolean forcesNewCluster() {
        return !value("force-new-cluster").matches("|0|f|F|false|FALSE|False");
    }

    /** Whether this member of etcd would join a cluster, and not begin one, if it had no data. */
    public boolean joinsCluster() {
        return value("initial-cluster-state").equals("existing");
    }

    /** The names of the flags that differ. */
    List<String> differingFlags(Manifest other) {
        return Stream.concat(args().stream(), other.args().stream())
                .map(Manifest::nameOf)
                .distinct()
                .filter(name -> !flag(name).equals(other.flag(name)))
                .toList();
    }

    static String nameOf(String word) {
        return word.split("=", 2)[0].replaceFirst("^--?", "");
    }

    static String valueOf(String word) {
        return word.substring(word.indexOf('=') + 1);
    }

    static String withValue(String word, String value) {
        return word.substring(0, word.indexOf('=') + 1) + value;
    }

    public static boolean namesFile(String word) {
        return word.matches("-[\\w-]*(file|dir|path|config|certificate|key|authority)=(?!-$).+")
                && !nameOf(word).equals("runtime-config");
    }

    /**
     * Translates a path in the container to the path on the node; empty if no hostPath is mounted
     * there.
     */
    Optional<String> mounted(String path) {
        return mountOf(path)
                .flatMap(mount -> {
                    String host = Trees.text(volumeOf(mount), "hostPath", "path");
                    String sub = Trees.text(mount, "subPath");
                    return below(Trees.text(mount, "mountPath"), path)
                            .filter(_ -> !host.isEmpty())
                            .map(rest -> host + (sub.isEmpty() ? "" : "/" + sub) + rest);
                });
    }

    /** The innermost volume mount that has this path in the container. */
    Optional<JsonNode> mountOf(String path) {
        return container()
                .path("volumeMounts")
                .valueStream()
                .filter(mount -> below(Trees.text(mount, "mountPath"), path).isPresent())
                .max(Comparator.comparingInt(mount -> Trees.text(mount, "mountPath").length()));
    }

    JsonNode volumeOf(JsonNode mount) {
        return pod.at("/spec/volumes")
                .valueStream()
                .filter(volume -> volume.path("name").equals(mount.path("name")))
                .findFirst()
                .orElseGet(Trees::object);
    }

    /**
     * The part of the path after the folder, with its leading separator; empty if the path is
     * outside the folder. It takes strings, because the paths may come from another operating
     * system.
     */
    static Optional<String> below(String folder, String path) {
        String start = folder.replaceFirst("(?<![/\\\\])[/\\\\]+$", "");
        return Optional.of(path)
                .filter(_ -> !folder.isEmpty() && path.startsWith(start))
                .map(_ -> path.substring(start.length()))
                .filter(rest -> rest.matches("([/\\\\].*)?"));
    }

    /** Whether this is an API server without encryption keys. */
    public boolean lacksEncryption() {
        return program().equals("kube-apiserver") && flag(Manifests.ENCRYPTION).isEmpty();
    }
}
