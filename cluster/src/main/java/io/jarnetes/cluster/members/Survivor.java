package io.jarnetes.cluster.members;

import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.manifests.Manifest;
import io.jarnetes.cluster.manifests.Manifests;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a manifest may make one member a cluster by itself, with {@code
 * --force-new-cluster} or with a restored snapshot. A member that could start counts like one that
 * runs, so the answer doesn't depend on the order in which they start.
 */
public record Survivor(Manifests manifests, CommandLines lines) {

    /**
     * The other members that run, or have the manifest and the data for it. Even one is too many:
     * it may have newer writes, or be about to force a cluster of its own.
     */
    public List<String> rivalsOf(String name) {
        return lines.members().stream()
                .filter(member -> !member.name().equals(name) && canRun(member))
                .map(CommandLines.Member::name)
                .toList();
    }

    /** The member that will be the whole cluster when it starts, if there is one. */
    Optional<String> find() {
        return lines.members().stream()
                .filter(this::startsAlone)
                .map(CommandLines.Member::name)
                .filter(name -> rivalsOf(name).isEmpty())
                .findFirst();
    }

    boolean forces(String name) {
        return manifest(name).filter(Manifest::forcesNewCluster).isPresent();
    }

    private boolean startsAlone(CommandLines.Member member) {
        return manifest(member.name()).isPresent()
                && MemberData.read(member.folder())
                        .filter(data ->
                                forces(member.name())
                                        || (data.justRestored()
                                                && data.list().members().size() == 1))
                        .isPresent();
    }

    private boolean canRun(CommandLines.Member member) {
        return MemberData.exists(member.folder())
                && (MemberData.isInUse(member.folder())
                        || (manifest(member.name()).isPresent()
                                && MemberData.read(member.folder()).isPresent()));
    }

    private Optional<Manifest> manifest(String name) {
        return manifests.find(name).filter(Manifest::isValid);
    }
}
