package io.jarnetes.cluster.members;

import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.directory.MemberList;
import io.jarnetes.cluster.manifests.Manifest;
import io.jarnetes.cluster.manifests.Manifests;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a manifest may make one member a cluster by itself, with {@code
 * --force-new-cluster} or with a restored snapshot. Only the files decide, and not what runs at the
 * moment, so the answer doesn't depend on the order in which the members start.
 */
public record Survivor(Manifests manifests, CommandLines lines) {

    /** The other voters that would go on as a second cluster; none if they have no quorum. */
    public List<String> rivalsOf(String name) {
        List<String> rivals =
                others(name).stream().filter(other -> !lines.isLearner(other)).toList();
        return MemberList.isQuorum(rivals.size(), lines.voters().size()) ? rivals : List.of();
    }

    /** Whether a member with data is about to drop the others, so that none of them needs any. */
    boolean isForced() {
        return lines.members().stream()
                .filter(member -> MemberData.exists(member.folder()))
                .anyMatch(
                        member -> manifest(member).filter(Manifest::forcesNewCluster).isPresent());
    }

    /** The member that was just restored as a cluster of one, if no other member can run. */
    Optional<String> restoredAlone() {
        return lines.members().stream()
                .filter(member -> manifest(member).isPresent())
                .flatMap(member -> MemberData.read(member.name(), member.folder()).stream())
                .filter(data -> data.justRestored() && data.list().members().size() == 1)
                .map(MemberData::name)
                .filter(name -> others(name).isEmpty())
                .findFirst();
    }

    /** The other members that run, or have the manifest and the data for it. */
    private List<String> others(String name) {
        return lines.members().stream()
                .filter(member -> !member.name().equals(name) && canRun(member))
                .map(CommandLines.Member::name)
                .toList();
    }

    private boolean canRun(CommandLines.Member member) {
        return MemberData.exists(member.folder())
                && manifest(member).isPresent()
                && (MemberData.read(member.folder()).isPresent()
                        || MemberData.isInUse(member.folder()));
    }

    private Optional<Manifest> manifest(CommandLines.Member member) {
        return manifests.find(member.name()).filter(Manifest::isValid);
    }
}
