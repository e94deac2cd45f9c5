package io.jarnetes.cluster.members;

import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.directory.MemberFile;
import io.jarnetes.cluster.directory.MemberList;
import io.jarnetes.etcd.storage.membership.Member;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds the folders of members that have joined without {@code up}, or whose slots were lost. */
final class UnclaimedFolders {

    private UnclaimedFolders() {}

    /** The members that need a slot, by the names of their folders. */
    static Map<String, Member> find(Path dir, CommandLines lines, MemberUrls urls) {
        List<Path> folders = MemberFile.folders(dir);
        if (folders.stream()
                .allMatch(folder -> lines.isMember(String.valueOf(folder.getFileName())))) {
            return Map.of();
        }
        List<MemberData> all =
                folders.stream().flatMap(folder -> MemberData.read(folder).stream()).toList();
        // A manifest may name another folder, and leave outdated data in the usual one.
        List<MemberData> ours =
                lines.members().stream()
                        .flatMap(member -> MemberData.read(member.name(), member.folder()).stream())
                        .toList();
        // A removed member may still list itself, so trust only the current members' lists.
        MemberList newest = MemberData.newestList(ours.isEmpty() ? all : ours);
        Map<String, Member> found = new LinkedHashMap<>();
        for (MemberData data : all) {
            if (!lines.isMember(data.name())
                    && data.clusterId() == newest.clusterId()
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
