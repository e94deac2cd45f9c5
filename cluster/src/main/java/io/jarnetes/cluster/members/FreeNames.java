package io.jarnetes.cluster.members;

import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.etcd.storage.membership.Member;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Pairs added members, which have no name in etcd yet, with the unused names etcd-N. */
record FreeNames(Path dir, CommandLines lines, MemberUrls urls) {

    /** Prefers the name that goes with the member's peer port, then one without a folder. */
    Optional<String> nameFor(Member member, List<String> taken) {
        return all().filter(name -> !taken.contains(name))
                .min(
                        Comparator.comparing((String name) -> !hasPortOf(member, name))
                                .thenComparing(name -> Files.exists(dir.resolve(name))));
    }

    /** The added member that a user most likely wants to start under this name. */
    Optional<Member> memberFor(String name, List<Member> added) {
        return added.stream().min(Comparator.comparingInt(member -> rank(member, name)));
    }

    /** Lower is better: this name's peer port, then an unrelated port, then another name's port. */
    private int rank(Member member, String name) {
        if (hasPortOf(member, name)) {
            return 0;
        }
        return all().anyMatch(other -> hasPortOf(member, other)) ? 2 : 1;
    }

    private Stream<String> all() {
        return IntStream.iterate(1, number -> number + 1)
                .mapToObj(MemberSlot::nameOf)
                .takeWhile(MemberSlot::isName)
                .filter(name -> !lines.isMember(name));
    }

    private boolean hasPortOf(Member member, String name) {
        return urls.peerPortsOf(name).contains(urls.peerPort(member));
    }
}
