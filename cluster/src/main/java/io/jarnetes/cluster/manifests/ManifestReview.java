package io.jarnetes.cluster.manifests;

import io.jarnetes.cluster.spec.ComponentOptions;
import io.jarnetes.cluster.text.UserFlag;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Describes the user's edits: those that have no effect here, and those that may have broken a
 * component.
 */
public record ManifestReview(Manifests manifests) {

    /** The fields that have an effect here, or that {@link RealNode} checks in full. */
    private static final Pattern EFFECTIVE =
            Pattern.compile(
                    "metadata\\.(name|labels|annotations|creationTimestamp)|status"
                            + "|spec\\.containers\\[0]\\.(name|image|command|args|volumeMounts\\[\\d+]\\.(name|mountPath|subPath|readOnly))"
                            + "|spec\\.volumes\\[\\d+]\\.(name|hostPath\\.(path|type))"
                            + "|spec\\.(hostNetwork|nodeSelector)");

    /** The parents of the fields in {@link #EFFECTIVE}. */
    private static final Pattern PARENTS =
            Pattern.compile(
                    "|metadata|spec(\\.containers(\\[0](\\.volumeMounts(\\[\\d+])?)?)?|\\.volumes(\\[\\d+](\\.hostPath)?)?)?");

    /**
     * The warnings about all files.
     *
     * @param components the names of the cluster's components
     */
    public List<String> warnings(List<Manifest> files, Collection<String> components) {
        Map<String, Manifest> chosen = Manifests.chosen(files);
        List<String> all = new ArrayList<>();
        for (Manifest file : files) {
            Consumer<String> warn = text -> all.add("manifests/" + file.fileName() + ": " + text);
            Manifest winner = chosen.get(file.key());
            if (!file.equals(winner)) {
                // Another version of a component's Pod keeps that from starting, which says more.
                boolean blocks =
                        winner != null
                                && winner.isValid()
                                && components.contains(file.key())
                                && !file.pod().equals(winner.pod());
                if (file.isValid() && !blocks) {
                    warn.accept(
                            "ignored, because %s; a real kubelet would read it, so keep copies elsewhere"
                                    .formatted(
                                            winner == null
                                                    ? "it doesn't end in .yaml, .yml or .json"
                                                    : winner.fileName() + " has the same Pod"));
                }
            } else if (!file.isValid()) {
                if (!components.contains(file.key())) {
                    warn.accept("ignored: " + file.error());
                }
            } else if (file.isComponent() && !components.contains(file.key())) {
                warn.accept(
                        "not started, because that needs `etcdctl member add`, the --initial-cluster flags that it prints, and an empty data folder");
            } else {
                warnings(file).forEach(warn);
            }
        }
        return all;
    }

    /** The warnings about one valid manifest. */
    public List<String> warnings(Manifest manifest) {
        List<String> warnings = new ArrayList<>();
        PodValidation.droppedKeys(manifest)
                .forEach(why ->
                        warnings.add(
                                why.replaceAll("\\s+", " ")
                                        + "; a kubelet accepts that without a word"));
        if (!manifest.isComponent()) {
            warnings.add(whySimulated(manifest));
            return warnings;
        }
        List<String> fields =
                ignoredFields(
                                "",
                                PodValidation.knownFields(manifests.original(manifest)),
                                PodValidation.knownFields(manifest))
                        .toList();
        if (!fields.isEmpty() && new RealNode(manifests).faults(manifest).isEmpty()) {
            warnings.add(
                    "unlike on a real node, these fields have no effect here: "
                            + String.join(", ", fields));
        }
        if (manifest.forcesNewCluster()) {
            warnings.add(
                    "--force-new-cluster drops the other members at every start, so remove it once this member runs");
        }
        return warnings;
    }

    private static String whySimulated(Manifest manifest) {
        String program = manifest.program().replaceFirst("^.*/", "");
        return ComponentOptions.PROGRAMS.contains(program)
                ? "this Pod is simulated; a real kubelet would run %1$s in it, but here only the Pod kube-system/%1$s does"
                        .formatted(program)
                : "this Pod is simulated; only the control plane's own Pods really run";
    }

    private static Stream<String> ignoredFields(String path, JsonNode old, JsonNode now) {
        if (old.equals(now) || EFFECTIVE.matcher(path).matches()) {
            return Stream.empty();
        }
        if (!PARENTS.matcher(path).matches()) {
            return Stream.of(path);
        }
        if (now.isArray()) {
            return IntStream.range(0, now.size())
                    .boxed()
                    .flatMap(i -> ignoredFields(path + "[" + i + "]", old.path(i), now.path(i)));
        }
        return Stream.concat(now.propertyNames().stream(), old.propertyNames().stream())
                .distinct()
                .flatMap(name ->
                        ignoredFields(
                                path.isEmpty() ? name : path + "." + name,
                                old.path(name),
                                now.path(name)));
    }

    /**
     * The edits of command and volumes since the component was last healthy, or else its faults.
     */
    public List<String> recentEdits(Manifest manifest) {
        Manifest healthy = lastHealthy(manifest);
        List<String> edits = new ArrayList<>();
        if (!manifest.program().equals(healthy.program())) {
            edits.add("changed the command to " + GoQuote.of(manifest.program()));
        }
        manifest.differingFlags(healthy)
                .forEach(name -> edits.add(change(healthy, manifest, name)));
        if (edits.isEmpty()
                && !Set.copyOf(manifests.args(manifest))
                        .equals(Set.copyOf(manifests.args(healthy)))) {
            edits.add("changed the volumes");
        }
        if (edits.isEmpty()) {
            new RealNode(manifests)
                    .faults(manifest).stream()
                            .map(fault -> "changed " + fault.field())
                            .distinct()
                            .forEach(edits::add);
        }
        return edits;
    }

    /** The last healthy manifest of the same component, with the ports of this start. */
    private Manifest lastHealthy(Manifest manifest) {
        Manifest original = manifests.original(manifest);
        return manifests
                .saved(manifest.key())
                .map(saved -> new ManifestWriter(manifests).merge(saved, original))
                .orElse(original);
    }

    /** Whether a recent edit can leave the component running, but cut off from the others. */
    public boolean mayDisconnect(Manifest manifest) {
        Manifest healthy = lastHealthy(manifest);
        return manifest.differingFlags(healthy).stream()
                .anyMatch(flag ->
                        switch (flag) {
                            case "etcd-servers" ->
                                    Collections.disjoint(manifest.urls(flag), healthy.urls(flag));
                            case "listen-client-urls", "listen-peer-urls" ->
                                    !manifest.urls(flag).containsAll(healthy.urls(flag));
                            case "etcd-cafile",
                                    "etcd-certfile",
                                    "etcd-keyfile",
                                    "client-ca-file",
                                    "tls-cert-file",
                                    "trusted-ca-file",
                                    "cert-file",
                                    "peer-trusted-ca-file",
                                    "peer-cert-file",
                                    "kubeconfig",
                                    "secure-port",
                                    "leader-elect-identity" ->
                                    true;
                            default -> false;
                        });
    }

    /** Whether the user has edited a flag, so that the flags of {@code up} no longer change it. */
    public boolean overrides(Manifest manifest, String flag) {
        return manifest.differingFlags(manifests.original(manifest)).contains(flag);
    }

    /** Whether a recent edit changes which clients the API server accepts. */
    public boolean changesAccess(Manifest manifest) {
        return manifest.key().equals("kube-apiserver")
                && manifest.differingFlags(lastHealthy(manifest)).stream()
                        .anyMatch(flag -> flag.matches("authorization-.*|client-ca-file"));
    }

    static String change(Manifest old, Manifest now, String flag) {
        String before = UserFlag.masked(String.join(" ", old.flag(flag)));
        String after = UserFlag.masked(String.join(" ", now.flag(flag)));
        return after.isEmpty()
                ? "removed " + before
                : before.isEmpty() ? "added " + after : after + " instead of " + before;
    }
}
