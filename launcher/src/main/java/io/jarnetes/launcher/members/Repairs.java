package io.jarnetes.launcher.members;

import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.launcher.cluster.CommandLines;
import io.jarnetes.launcher.directory.MemberData;
import io.jarnetes.launcher.directory.MemberFile.Advice;
import io.jarnetes.launcher.directory.MemberList;
import io.jarnetes.launcher.status.Cures;
import io.jarnetes.launcher.text.ShellSyntax;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The cause and the commands for each way in which a member can't start.
 *
 * @param survivors the members that have their data
 */
record Repairs(MemberList list, MemberUrls urls, List<CommandLines.Member> survivors, Cures cures) {

    /** For a name that has no member, while no added member waits for one. */
    Advice notAdded(String name) {
        String cause =
                urls.lines().slot(name).isPresent()
                        ? name + " was removed from etcd's cluster and hasn't been added again"
                        : "there is no member \"" + name + "\" until it is added to etcd's cluster";
        return new Advice(0, name, cause, List.of(add(name, freeUrl(name), false), start(name)));
    }

    Advice unstarted(String name, Member member) {
        String cause =
                "member %x was added to etcd's cluster, but hasn't started".formatted(member.id());
        return obstacle(name, member)
                .orElseGet(() -> new Advice(member.id(), name, cause, List.of(start(name))));
    }

    /** Empty if the peer URLs let this added member join. */
    Optional<Advice> obstacle(String name, Member member) {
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
                    List<String> commands = new ArrayList<>();
                    if (canHaveQuorum() && unreachable.isEmpty()) {
                        commands.add(update(member, freeUrl(name)));
                    } else {
                        commands.addAll(restore());
                        commands.add(add(name, freeUrl(name), member.learner()));
                    }
                    commands.add(start(name));
                    return new Advice(member.id(), name, withQuorum(cause), commands);
                });
    }

    /**
     * For a member that has run, and whose data is gone.
     *
     * @param replaced whether its replacement has been added already
     */
    Advice lost(CommandLines.Member lost, Member member, boolean replaced) {
        String name = lost.name();
        String cause =
                "%s has lost its data in %s, so it must be replaced".formatted(name, lost.folder());
        if (!canHaveQuorum()) {
            return new Advice(member.id(), name, withQuorum(cause), restore());
        }
        List<String> commands = new ArrayList<>();
        commands.add(cures.etcdctl("member", "remove", Long.toHexString(member.id())));
        if (MemberData.hasFiles(lost.folder())) {
            commands.add(ShellSyntax.current().remove(lost.folder().resolve("member")));
        }
        if (!replaced) {
            commands.add(add(name, lost.peerUrl(), member.learner()));
        }
        commands.add(start(name));
        return new Advice(member.id(), name, cause, commands);
    }

    String update(Member member, String url) {
        return cures.etcdctl(
                "member", "update", Long.toHexString(member.id()), "--peer-urls=" + url);
    }

    String start(String name) {
        return cures.jarnetes("member", "start", name);
    }

    private String add(String name, String url, boolean learner) {
        return cures.etcdctl("member", "add", name, "--peer-urls=" + url)
                + (learner ? " --learner" : "");
    }

    private String freeUrl(String name) {
        return urls.freePeerUrl(name, list.members());
    }

    private boolean canHaveQuorum() {
        long voters =
                survivors.stream().filter(each -> !urls.lines().isLearner(each.name())).count();
        return 2 * voters > list.voters().size();
    }

    private String withQuorum(String cause) {
        return canHaveQuorum()
                ? cause
                : cause + ", and without it etcd has no quorum to change its members";
    }

    private List<String> restore() {
        if (survivors.isEmpty()) {
            return List.of(
                    cures.jarnetes("snapshot", "list"),
                    cures.jarnetes("snapshot", "restore", "NAME"));
        }
        Path folder = survivors.getFirst().folder();
        return survivors.size() > 1
                ? cures.restoreSurvivors()
                : List.of(
                        cures.jarnetes("member", "stop", survivors.getFirst().name()),
                        cures.jarnetes("snapshot", "restore", folder.toString()));
    }
}
