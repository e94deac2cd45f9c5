package io.jarnetes.status;

import io.jarnetes.base.Failure;
import io.jarnetes.cluster.advice.Cures;
import io.jarnetes.cluster.advice.Finding;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.observe.Conflict;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.cluster.text.Command.Program;
import io.jarnetes.etcd.ctl.etcdctl.MemberReader.Listed;
import io.jarnetes.launcher.ComponentStatus.State;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the repair that loses the least when the data of members is missing or wrong. */
record MemberRepairs(Evidence seen) {

    private String cause(String member) {
        String reason = seen.failure(member).map(Failure::cause).orElse("");
        if (seen.failureKind(member) == Failure.Kind.SPLIT) {
            return reason;
        }
        return seen.etcd().hasWal(member)
                ? "the data of %s can't be used: %s".formatted(member, reason)
                : member + " has lost its data";
    }

    /** For a member whose data a majority still has. */
    Finding replace(String member, String effect) {
        return Kind.MEMBER_DATA.of(
                cause(member),
                List.of(
                        effect,
                        "nothing is lost: as a new member, it gets the data from the others"),
                replacement(member));
    }

    List<Command> replacement(String member) {
        Listed entry = seen.listed(member).orElse(null);
        if (entry == null) {
            // The member's ID is unknown until another member answers.
            return List.of(Command.jarnetes("status"));
        }
        List<Command> commands = new ArrayList<>();
        if (seen.runs(member) || seen.status(member).state() == State.WAITING) {
            commands.add(Command.jarnetes("member", "stop", member));
        }
        commands.addAll(
                seen.cures()
                        .replaceMember(
                                seen.etcd().member(member), entry.id(), entry.learner(), false));
        return commands;
    }

    /** For a cluster in which no majority has usable data. */
    Finding restore(List<String> lost) {
        String cause = String.join("; ", lost.stream().map(this::cause).distinct().toList());
        String effect = "etcd can't get a quorum until all members are restored";
        List<String> left =
                seen.members().stream().filter(member -> !lost.contains(member)).toList();
        List<String> survivors = left.isEmpty() ? newestIntact(lost).stream().toList() : left;
        if (!survivors.isEmpty()) {
            return restoreFrom(survivors, Kind.QUORUM_DATA, cause, effect);
        }
        // The last resort is the folder of a removed member, or one that a manifest has left.
        Optional<Path> source =
                newestDatabase(lost.stream().map(member -> seen.etcd().member(member).folder()))
                        .or(() -> seen.etcd().snapshots().reversed().stream().findFirst())
                        .or(() -> newestDatabase(seen.etcd().folders().stream()));
        if (source.isPresent()) {
            return Kind.QUORUM_DATA.of(
                    cause,
                    List.of(
                            effect,
                            "what was written after %s can't be recovered".formatted(source.get())),
                    List.of(Cures.restore(source.get().toString())));
        }
        return startOver(cause, lost);
    }

    /**
     * Needs a restart, because a running {@code up} never replaces its cluster with an empty one.
     */
    private Finding startOver(String cause, List<String> lost) {
        String loss =
                "the objects can't be recovered, unless you have a backup for `%s`"
                        .formatted(seen.prompt().line(Cures.restore("FILE")));
        if (seen.cluster().setup().inLab()) {
            return Kind.DATA_LOST.of(
                    cause,
                    List.of(loss, "on the host, `docker compose down --volumes` starts a lab over"),
                    List.of(Command.jarnetes("snapshot", "list")));
        }
        List<Command> commands = new ArrayList<>(List.of(Command.jarnetes("stop")));
        for (String member : lost) {
            Path files = seen.etcd().member(member).files();
            if (seen.cluster().exists(files)) {
                String aside = "damaged-" + member + "-" + seen.cluster().modifiedMillis(files);
                commands.add(Command.onFiles(Program.MOVE, files, seen.dir().resolve(aside)));
            }
        }
        Command up = Command.jarnetes("up", "--detach");
        commands.add(seen.cluster().setup().usualPorts() ? up : up.with("--ephemeral-ports"));
        return Kind.DATA_LOST.of(
                cause,
                List.of(
                        loss,
                        "the commands below start an empty cluster; add your own flags to `up`"),
                commands);
    }

    /** If the members' folders disagree, {@code up} starts none, although some may be intact. */
    private Optional<String> newestIntact(List<String> all) {
        return all.stream()
                .filter(member -> seen.failureKind(member) == Failure.Kind.SPLIT)
                .filter(member -> seen.etcd().storedRevision(member) > 0)
                .filter(member ->
                        seen.etcd().storedMajority().isEmpty()
                                || seen.etcd().storedMajority().contains(member))
                .max(Comparator.comparingLong(seen.etcd()::storedRevision));
    }

    private Optional<Path> newestDatabase(Stream<Path> folders) {
        return folders.filter(folder -> seen.etcd().storedIndex(folder) >= 0)
                .max(Comparator.comparingLong(seen.etcd()::storedIndex))
                .map(MemberData::database);
    }

    private Finding restoreFrom(List<String> survivors, Kind kind, String cause, String effect) {
        String loss =
                "writes that haven't reached %s can't be recovered; after a crash, the last ones that did may be lost too"
                        .formatted(String.join(" or ", survivors));
        List<Command> commands =
                seen.cures().restoreFrom(survivors.stream().map(seen.etcd()::member).toList());
        return kind.of(cause, List.of(effect, loss), commands);
    }

    /** For running members that disagree. */
    Finding disagreement(Conflict why) {
        return restoreFrom(
                List.of(mostTrusted()),
                Kind.MEMBERS_DIFFER,
                "etcd's members don't form one cluster: " + why.words,
                "the API server gets different answers from them");
    }

    /** The member that disagrees with the fewest others; then a leader, then the newest. */
    private String mostTrusted() {
        return Collections.max(
                seen.members(),
                Comparator.comparing(seen::answers)
                        .thenComparingLong(member -> -conflicts(member))
                        .thenComparing(member -> seen.cluster().health(member).isLeader())
                        .thenComparingLong(seen.etcd()::revision));
    }

    private long conflicts(String one) {
        return seen.members().stream()
                .filter(other ->
                        !other.equals(one) && seen.etcd().conflict(List.of(one, other)).isPresent())
                .count();
    }

    /** A running member still has its files open, so its data can be saved. */
    Finding rescue(String member) {
        Path folder = seen.etcd().member(member).folder();
        List<String> effects = new ArrayList<>();
        effects.add("the member still serves its old data, but loses it when it stops");
        effects.add("the commands below keep that data, except for writes between them");
        if (seen.etcd().hasWal(member)) {
            effects.add(
                    "to use the folder's new data instead, run only `%s`"
                            .formatted(seen.prompt().line(Cures.restore(folder.toString()))));
        }
        return Kind.MEMBER_FOLDER.of(
                "the folder of %s was replaced or removed while it ran".formatted(member),
                effects,
                seen.cures().saveAndRestore("rescue"));
    }
}
