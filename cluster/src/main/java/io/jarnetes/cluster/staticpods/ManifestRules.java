package io.jarnetes.cluster.staticpods;

import io.jarnetes.base.Failure;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.manifests.Manifest;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.manifests.RealNode;
import io.jarnetes.cluster.members.Survivor;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.text.GoQuote;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Rejects the options and manifests that static Pods don't support, or a kubelet wouldn't run. */
public final class ManifestRules {

    private ManifestRules() {}

    /**
     * @throws UserException if these options can't be combined with static Pods
     */
    public static void check(ClusterSpec options) {
        if (options.workers().enabled() || options.components().apiOnly() || options.temporary()) {
            throw new UserException(
                    "a cluster with --static-pods can't have real workers, --api-only or --temporary; start another cluster for that, with its own --data-dir");
        }
    }

    /** Why the program can't be started from this valid manifest; empty if it can. */
    public static Optional<Failure> refusal(
            Manifests manifests,
            Manifest manifest,
            String program,
            CommandLines lines,
            Policy policy) {
        if (!manifest.program().matches("(/usr/local/bin/)?" + program)) {
            return refused(
                    "exec: %s: executable file not found in $PATH; this Pod has only %s"
                            .formatted(GoQuote.of(manifest.program()), program));
        }
        // Other commands read these paths too, possibly from a different working directory.
        boolean etcd = program.equals("etcd");
        String flag = etcd ? Manifests.DATA_DIR : Manifests.ENCRYPTION;
        Optional<Path> path = manifests.path(manifest, flag);
        if (path.isEmpty() && (etcd || !manifest.flag(flag).isEmpty())) {
            return refused("--" + flag + " and its volume must have absolute paths");
        }
        return path.filter(_ -> etcd)
                .flatMap(folder -> memberRefusal(manifests, manifest, folder, lines, policy))
                .or(() -> kubeletRefusal(manifests, manifest.key(), policy));
    }

    /** Judges the file on disk, because a preview names an original that hasn't been written. */
    private static Optional<Failure> kubeletRefusal(
            Manifests manifests, String component, Policy policy) {
        List<Manifest> files = manifests.files();
        Manifest manifest = Manifests.chosen(files).get(component);
        if (manifest == null || !manifest.isValid()) {
            return Optional.empty();
        }
        List<Manifest> copies = RealNode.copies(manifest, files);
        if (!copies.isEmpty()) {
            return refused(
                    "%s has another version of the Pod in %s, and a kubelet may run either; keep copies in another folder"
                            .formatted(copies.getFirst().fileName(), manifest.fileName()));
        }
        return new RealNode(manifests)
                .faults(manifest).stream()
                        .findFirst()
                        .map(fault ->
                                new Failure(
                                        Failure.Kind.OTHER,
                                        "",
                                        fault.cause(),
                                        policy.cure(fault.cure())));
    }

    private static Optional<Failure> memberRefusal(
            Manifests manifests,
            Manifest manifest,
            Path folder,
            CommandLines lines,
            Policy policy) {
        List<CommandLines.Member> others =
                lines.members().stream()
                        .filter(each -> !each.name().equals(manifest.key()))
                        .toList();
        if (!folder.equals(manifests.dir().resolve(manifest.key()))) {
            if (folder.endsWith("member") && MemberData.exists(folder.resolveSibling(""))) {
                return refused(folder + " is inside a data folder of etcd; use its parent");
            }
            // Membership lets an empty member join only under an ID that has never run.
            boolean joins =
                    manifest.joinsCluster()
                            && others.stream().anyMatch(other -> MemberData.exists(other.folder()));
            if (!MemberData.exists(folder) && !joins) {
                String cure =
                        "restore a snapshot into it with `etcdutl snapshot restore FILE --data-dir FOLDER`";
                return Optional.of(
                        new Failure(
                                Failure.Kind.DATA_MISSING,
                                folder.toString(),
                                folder
                                        + " has no data for etcd, where a real member would begin an empty cluster",
                                policy.cure(cure)));
            }
            if (others.stream().anyMatch(other -> other.folder().equals(folder))) {
                return refused(folder + " belongs to another member");
            }
        }
        List<String> rivals =
                manifest.forcesNewCluster()
                        ? new Survivor(manifests, lines).rivalsOf(manifest.key())
                        : List.of();
        if (!rivals.isEmpty()) {
            return refused(
                    "--force-new-cluster could make two clusters, because of %s; remove the flag, or move the other members' manifests away to give up any newer writes that they have"
                            .formatted(String.join(" and ", rivals)));
        }
        return Stream.of("wal-dir", "config-file")
                .filter(flag -> !manifest.flag(flag).isEmpty())
                .findFirst()
                .flatMap(flag ->
                        refused(
                                "--"
                                        + flag
                                        + " isn't supported here, because other commands wouldn't find the member's data; remove it"));
    }

    private static Optional<Failure> refused(String why) {
        return Optional.of(new Failure(Failure.Kind.OTHER, why));
    }
}
