package io.jarnetes.cluster.members;

import io.jarnetes.cluster.advice.Cures;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.state.MemberAdvice;
import io.jarnetes.cluster.state.MemberList;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.etcd.storage.membership.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The cause and the commands for each way in which a member can't start.
 *
 * @param survivors the members that have their data
 */
record StartAdvice(
        Policy policy,
        MemberList list,
        MemberUrls urls,
        List<CommandLines.Member> survivors,
        Cures cures) {

    /** For {@code member start} without an earlier {@code etcdctl member add}. */
    MemberAdvice notAdded(String name) {
        String cause =
                urls.lines().slot(name).isPresent()
                        ? name + " was removed from etcd's cluster and hasn't been added again"
                        : "there is no member \"" + name + "\" until it is added to etcd's cluster";
        return new MemberAdvice(
                name,
                false,
                cause,
                List.of(Cures.addMember(name, freeUrl(name), false), Cures.startMember(name)));
    }

    MemberAdvice unstarted(String name, Member member) {
        String cause =
                "member %x was added to etcd's cluster, but hasn't started".formatted(member.id());
        return obstacle(name, member)
                .orElseGet(() ->
                        new MemberAdvice(
                                name, member.learner(), cause, List.of(Cures.startMember(name))));
    }

    /** MemberAdvice if a peer URL keeps this added member from joining; otherwise empty. */
    Optional<MemberAdvice> obstacle(String name, Member member) {
        // etcdutl's default URL does no harm until a second member needs it.
        Optional<String> unreachable =
                list.members().stream()
                        .filter(other -> other.started() && urls.peerPort(other) == 0)
                        .filter(_ -> list.members().stream().filter(Member::started).count() == 1)
                        .findFirst()
                        .flatMap(urls::problem);
        return unreachable
                .or(() -> urls.problem(member))
                .map(cause -> {
                    List<Command> commands = new ArrayList<>();
                    if (canHaveQuorum() && unreachable.isEmpty()) {
                        commands.add(Cures.updateMember(member.id(), freeUrl(name)));
                    } else if (!haveAllWrites()) {
                        return new MemberAdvice(
                                name, member.learner(), withQuorum(cause), compareSources());
                    } else {
                        commands.addAll(cures.saveAndRestore("survivors"));
                        commands.add(Cures.addMember(name, freeUrl(name), member.learner()));
                    }
                    commands.add(Cures.startMember(name));
                    return new MemberAdvice(name, member.learner(), withQuorum(cause), commands);
                });
    }

    /** For a member that has run, and whose data is gone. */
    MemberAdvice lost(CommandLines.Member lost, Member member, boolean replacementAdded) {
        String name = lost.name();
        String cause = "%s has lost its data in %s".formatted(name, lost.folder());
        return new MemberAdvice(
                name,
                member.learner(),
                policy.explains() && list.members().size() > 1 ? withQuorum(cause) : cause,
                canHaveQuorum()
                        ? cures.replaceMember(lost, member.id(), member.learner(), replacementAdded)
                        : compareSources());
    }

    /** A snapshot may be newer than the survivors, and only the diagnosis reads them all. */
    private static List<Command> compareSources() {
        return List.of(Command.jarnetes("status"));
    }

    private boolean haveAllWrites() {
        return MemberList.isQuorum(
                survivingVoters(), list.voters().stream().filter(Member::started).count());
    }

    private String freeUrl(String name) {
        return urls.freePeerUrl(name, list.members());
    }

    private long survivingVoters() {
        return survivors.stream().filter(each -> !urls.lines().isLearner(each.name())).count();
    }

    private boolean canHaveQuorum() {
        return MemberList.isQuorum(survivingVoters(), list.voters().size());
    }

    private String withQuorum(String cause) {
        return canHaveQuorum()
                ? cause
                : cause + ", and without this member etcd has no quorum to change its members";
    }
}
