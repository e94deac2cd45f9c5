package io.jarnetes.cluster.members;

import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.directory.MemberFolders;
import io.jarnetes.cluster.manifests.Manifest;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.state.MemberList;
import io.jarnetes.etcd.storage.membership.Member;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The manifest of a member that {@code up} doesn't run. It may join under the conditions that etcd
 * would have on a real node.
 *
 * @param dir the data directory
 */
record Applicant(Manifest manifest, Path dir) {

    boolean hasPeerUrlOf(Member added) {
        return Set.copyOf(manifest.urls("initial-advertise-peer-urls"))
                .equals(peerUrls(List.of(added)));
    }

    /** Why etcd wouldn't join with this manifest; empty if it would. */
    Optional<String> obstacle(MemberList list) {
        String name = manifest.key();
        Path folder = Manifests.memberFolder(dir, name);
        if (MemberData.hasFiles(folder)) {
            return Optional.of(
                    MemberFolders.shared(dir, name)
                            .orElse(
                                    folder
                                            + " still has the data of an earlier member; move it away"));
        }
        if (!manifest.joinsCluster()) {
            return Optional.of("an added member needs --initial-cluster-state=existing");
        }
        if (!Set.copyOf(manifest.urls("initial-cluster")).equals(peerUrls(list.members()))) {
            return Optional.of(
                    "--initial-cluster must have exactly the peer URLs that `etcdctl member list` shows");
        }
        if (!manifest.value("name").equals(name)
                || !("," + manifest.value("initial-cluster")).contains("," + name + "=")) {
            return Optional.of("--name and --initial-cluster must call this member " + name);
        }
        return Optional.empty();
    }

    /** The port at which the manifest offers the member to clients, if it names one. */
    List<Integer> clientPorts() {
        return manifest.urls("advertise-client-urls").stream()
                .map(url -> url.substring(url.lastIndexOf(':') + 1))
                .filter(port -> port.matches("[1-9][0-9]{0,4}"))
                .map(Integer::valueOf)
                .filter(port -> port <= 0xffff)
                .toList();
    }

    private static Set<String> peerUrls(Collection<Member> members) {
        return members.stream()
                .flatMap(member -> member.peerUrls().stream())
                .map(Manifest::onLoopback)
                .collect(Collectors.toSet());
    }
}
