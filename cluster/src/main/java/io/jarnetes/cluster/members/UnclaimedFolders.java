package io.jarnetes.cluster.members;

import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.directory.MemberFolders;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.state.MemberList;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.etcd.storage.membership.Member;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the folders of members that have joined without {@code up}, or whose slots were lost. */
final class UnclaimedFolders {

    private UnclaimedFolders() {}

    /** The members that need a slot, by name. */
    static Map<String, Member> find(Path dir, CommandLines lines, MemberUrls urls) {
        // A member that a survivor has dropped may have its data in a folder of any name.
        List<String> names =
                Stream.concat(
                                MemberFolders.in(dir).stream()
                                        .map(folder -> String.valueOf(folder.getFileName())),
                                lines.ports().members().stream().map(MemberSlot::name))
                        .distinct()
                        .filter(name -> !lines.isMember(name))
                        .toList();
        List<MemberData> unclaimed =
                names.stream()
                        .flatMap(name ->
                                MemberData.read(name, Manifests.memberFolder(dir, name)).stream())
                        .toList();
        if (unclaimed.isEmpty()) {
            return Map.of();
        }
        // A manifest may name another folder, and leave outdated data in the usual one.
        List<MemberData> ours =
                lines.members().stream()
                        .flatMap(member -> MemberData.read(member.name(), member.folder()).stream())
                        .toList();
        // A removed member may still list itself, so trust only the current members' lists.
        MemberList newest = MemberData.newestList(ours.isEmpty() ? unclaimed : ours);
        Map<String, Member> found = new LinkedHashMap<>();
        for (MemberData data : unclaimed) {
            if (data.clusterId() == newest.clusterId()
                    && (!ours.isEmpty() || lines.slot(data.name()).isEmpty())) {
                newest.withId(data.memberId())
                        .filter(member -> !member.started() || member.name().equals(data.name()))
                        .filter(member -> urls.peerPort(member) != 0)
                        .ifPresent(member -> found.put(data.name(), member));
            }
        }
        return found;
    }
}
