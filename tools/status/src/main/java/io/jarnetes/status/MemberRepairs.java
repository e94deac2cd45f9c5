package io.jarnetes.status;

import io.jarnetes.base.Failure;
import io.jarnetes.cluster.advice.Cures;
import io.jarnetes.cluster.advice.DataChoice;
import io.jarnetes.cluster.advice.DataSource;
import io.jarnetes.cluster.advice.DataSource.Access;
import io.jarnetes.cluster.advice.Finding;
import io.jarnetes.cluster.directory.EarlierCopies;
import io.jarnetes.cluster.directory.Swap;
import io.jarnetes.cluster.observe.Conflict;
import io.jarnetes.cluster.state.ComponentStatus.State;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.etcd.access.reader.MemberReader.Listed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the repair that loses the least when the data of members is missing or wrong. */
record MemberRepairs(Evidence seen) {
    private static final String NEEDS_RESTORE = "etcd can't work until its data is restored";

    private String reason(String member) {
        return seen.failure(member)
                .filter(failure -> failure.kind().isAboutData())
                .map(Failure::cause)
                .or(() -> seen.etcd().damage(member))
                .orElse("");
    }

    private String cause(String member) {
        String reason = reason(member);
        if (seen.failureKind(member) == Failure.Kind.SPLIT) {
            return reason;
        }
        return seen.etcd().hasWal(member)
                ? "the data of %s can't be used: %s".formatted(member, reason)
                : member + " has lost its data";
    }

    /** For a member whose data a majority still has. */
    Finding replace(String member, String effect) {
        List<String> effects = new ArrayList<>(List.of(effect));
        effects.add(
                seen.failureKind(member) == Failure.Kind.SPLIT
                        ? "as a new member, it gets the others' data; what its folder has now is moved aside"
                        : "nothing is lost: as a new member, it gets the data from the others");
        if (seen.failureKind(member) == Failure.Kind.SPLIT) {
            Command back = Cures.restore(seen.etcd().member(member).folder().toString());
            effects.add(
                    "to take the whole cluster back to that folder's data instead, run only `%s`"
                            .formatted(seen.prompt().line(back)));
        }
        if (seen.listed(member).isEmpty()) {
            effects.add(
                    "once another member answers, `%s` prints the commands"
                            .formatted(seen.prompt().jarnetes("status")));
        }
        return Kind.MEMBER_DATA.of(cause(member), effects, replacement(member));
    }

    List<Command> replacement(String member) {
        Listed entry = seen.listed(member).orElse(null);
        if (entry == null) {
            // The member's ID is unknown until another member answers.
            return List.of();
        }
        List<Command> commands = new ArrayList<>();
        if (isActive(member)) {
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
        // A member that is only stopped beside a refused one has no cause of its own.
        String cause =
                lost.stream()
                        .filter(member -> !reason(member).isEmpty() || !seen.etcd().hasWal(member))
                        .map(this::cause)
                        .distinct()
                        .collect(Collectors.joining("; "));
        List<DataSource> sources = seen.etcd().sources().orElse(null);
        if (sources == null) {
            String next =
                    seen.etcd()
                            .sourcesFailure()
                            .map(why -> "the copies of the data can't be compared: " + why)
                            .orElse(
                                    "`%s` compares all copies of the data and prints the repair"
                                            .formatted(seen.prompt().jarnetes("status")));
            return Kind.QUORUM_DATA.of(cause, List.of(NEEDS_RESTORE, next), List.of());
        }
        DataChoice choice = DataChoice.among(sources);
        long reached = choice.best().map(DataSource::revision).orElse(0L);
        // A restore stops all members, and a member whose files were deleted then loses its data.
        Optional<String> lastCopy =
                seen.members().stream()
                        .filter(member -> seen.runs(member) && seen.answers(member))
                        .filter(member ->
                                sources.stream()
                                        .noneMatch(source ->
                                                source.member().equals(member)
                                                        && Set.of(Access.IN_USE, Access.REFUSED)
                                                                .contains(source.access())))
                        .filter(member -> seen.etcd().revision(member) > reached)
                        .findFirst();
        List<String> effects = new ArrayList<>();
        choice.salvage().forEach(source -> effects.add(salvage(source, choice)));
        effects.add(NEEDS_RESTORE);
        choice.others().forEach(source -> effects.add(other(source)));
        if (lastCopy.isPresent()) {
            effects.add(lastCopy.get() + " still serves its data, but loses it when it stops");
            return Kind.QUORUM_DATA.of(cause, effects, seen.cures().saveAndRestore("rescue"));
        }
        return restore(cause, effects, choice, sources);
    }

    private Finding restore(
            String cause, List<String> effects, DataChoice choice, List<DataSource> sources) {
        if (choice.best().isEmpty()) {
            effects.add(
                    "no copy is both restorable and known to have the present data; if you have a backup, run `%s`"
                            .formatted(seen.prompt().line(Cures.restore("FILE"))));
            effects.add(startOver(sources));
            return Kind.DATA_LOST.of(cause, effects, List.of());
        }
        DataSource best = choice.best().get();
        if (choice.salvage().stream().anyMatch(source -> source.access() == Access.REFUSED)) {
            effects.add(
                    "to give up the writes after revision %s instead, run %s"
                            .formatted(
                                    best.revision(),
                                    seen.prompt()
                                            .inTurn(
                                                    stopAndRestore(
                                                            Stream.of(best.member()), best))));
            return Kind.QUORUM_DATA.of(cause, effects, List.of());
        }
        effects.add(
                "the newest intact copy is %s, at revision %s; the restored cluster lacks any later writes"
                        .formatted(best.path(), best.revision()));
        effects.add(keepsFolders());
        return Kind.QUORUM_DATA.of(cause, effects, stopAndRestore(Stream.of(best.member()), best));
    }

    private String salvage(DataSource source, DataChoice choice) {
        if (source.access() == Access.REFUSED) {
            return "%s is intact up to revision %s, but doesn't fit the cluster's keys or settings: `%s` says what it needs"
                    .formatted(source.path(), source.revision(), use(source));
        }
        String rescue =
                choice.best().isPresent()
                        ? "To bring an object back into the restored cluster, run `%s`, check the files, and run the commands that it prints"
                                .formatted(export(afterRestore(source)))
                        : "To save an object, run `%s` before you restore or start over"
                                .formatted(export(source.path()));
        return "only salvage can read the writes up to about revision %s in %s: `%s` shows them%s. %s"
                .formatted(
                        source.revision(), source.path(), use(source), laterPlace(source), rescue);
    }

    private String other(DataSource source) {
        String what =
                switch (source.origin()) {
                    case FOREIGN -> "another cluster's data";
                    case RESTORED, ABANDONED -> "data from before a restore";
                    case OWN -> "data with another history";
                    case UNKNOWN ->
                            "files that are locked or that you may not read, and that may be newer";
                };
        return "%s has %s, so only you can decide to use it: `%s`%s"
                .formatted(source.path(), what, use(source), laterPlace(source));
    }

    private String laterPlace(DataSource source) {
        Path later = afterRestore(source);
        return later.equals(source.path())
                ? ""
                : "; after a restore, it is %s (N is the revision that the restore prints)"
                        .formatted(later);
    }

    private Path afterRestore(DataSource source) {
        return source.member().isEmpty()
                        || !source.path().startsWith(seen.dir().resolve(source.member()))
                ? source.path()
                : Swap.folder(seen.dir())
                        .resolve(Swap.OLD + "N")
                        .resolve(seen.dir().relativize(source.path()));
    }

    /** Without its database, the last writes in a WAL are often uncertain. */
    private String export(Path folder) {
        return "%s registry export TYPE/NAME -n NAMESPACE --snapshot %s --salvage --uncertain --output-dir salvaged"
                .formatted(
                        seen.prompt().name().text(), seen.prompt().syntax().get().quoted(folder));
    }

    private String use(DataSource source) {
        if (source.access() != Access.SALVAGE) {
            return seen.prompt().line(Cures.restore(source.path().toString()));
        }
        return "%s open %s --salvage"
                .formatted(
                        seen.prompt().name().text(),
                        seen.prompt().syntax().get().quoted(source.path()));
    }

    private String keepsFolders() {
        return "the restore deletes nothing: it moves the folders etcd-N into "
                + Swap.folder(seen.dir());
    }

    /**
     * Needs a restart, because a running {@code up} never replaces its cluster with an empty one.
     */
    private String startOver(List<DataSource> sources) {
        if (seen.cluster().setup().inLab()) {
            return "to begin with an empty cluster, run `docker compose down --volumes` on the host, and start the lab again";
        }
        List<Command> commands = new ArrayList<>(List.of(Command.jarnetes("stop")));
        seen.members().stream()
                .map(seen.etcd()::member)
                .filter(member -> seen.cluster().exists(member.files()))
                .forEach(member -> commands.add(seen.cures().moveAside(member)));
        // `up` begins no cluster beside the data of a removed member either.
        sources.stream()
                .filter(source -> source.member().isEmpty() && source.path().startsWith(seen.dir()))
                .map(source -> seen.dir().relativize(source.path()).getName(0).toString())
                .filter(name -> MemberSlot.isName(name) && !seen.members().contains(name))
                .distinct()
                .forEach(name ->
                        commands.add(
                                Command.moveAside(
                                        seen.dir().resolve(name),
                                        seen.dir().resolve("old-" + name),
                                        seen.cluster()::exists)));
        List<String> flags = seen.cluster().restartFlags();
        if (!flags.isEmpty()) {
            commands.add(Command.jarnetes("up", "--detach").with(flags.toArray(String[]::new)));
        }
        return "to give up all objects and start an empty cluster, run "
                + seen.prompt().inTurn(commands)
                + (flags.isEmpty() ? ", and start it as before" : "");
    }

    private boolean isActive(String member) {
        return seen.runs(member) || seen.status(member).state() == State.WAITING;
    }

    private List<Command> stopAndRestore(Stream<String> members, DataSource source) {
        Stream<Command> stops =
                members.filter(member -> !member.isEmpty() && isActive(member))
                        .map(member -> Command.jarnetes("member", "stop", member));
        return Stream.concat(stops, Stream.of(Cures.restore(source.path().toString()))).toList();
    }

    /**
     * For running members that disagree. This compares their answers, because their folders keep
     * changing.
     */
    Finding disagreement(Conflict why) {
        List<String> running =
                seen.members().stream()
                        .filter(seen::answers)
                        .sorted(
                                Comparator.comparing(
                                        member -> !seen.cluster().health(member).isLeader()))
                        .toList();
        DataSource best =
                DataChoice.among(running.stream().map(member -> served(member, running)).toList())
                        .best()
                        .orElseThrow();
        // It stops last, so that the others can't acknowledge a write without it.
        Stream<String> order = running.stream().sorted(Comparator.comparing(best.member()::equals));
        return Kind.MEMBERS_DIFFER.of(
                "etcd's members don't form one cluster: " + why.words,
                List.of(
                        "the API server gets different answers from them",
                        "the restored cluster has only the data of " + best.member(),
                        keepsFolders()),
                stopAndRestore(order, best));
    }

    private DataSource served(String member, List<String> running) {
        int history =
                (int)
                        running.stream()
                                .takeWhile(other ->
                                        !other.equals(member)
                                                && seen.etcd()
                                                        .conflict(List.of(member, other))
                                                        .isPresent())
                                .count();
        return new DataSource(
                seen.etcd().member(member).folder(),
                member,
                Access.IN_USE,
                DataSource.Origin.OWN,
                history,
                0,
                0,
                seen.etcd().revision(member),
                0);
    }

    /** A running member still has its files open, so its data can be saved. */
    Finding rescue(List<String> members) {
        boolean one = members.size() == 1;
        List<String> effects = new ArrayList<>();
        effects.add(
                one
                        ? "the member still serves its old data, but loses it when it stops"
                        : "the members still serve their old data, but lose it when they stop");
        effects.add("the commands below keep that data, except for writes between them");
        for (String member : members) {
            if (seen.etcd().hasWal(member)) {
                Path folder = seen.etcd().member(member).folder();
                effects.add(
                        "to use the folder's new data instead, run only `%s`"
                                .formatted(seen.prompt().line(Cures.restore(folder.toString()))));
            }
        }
        String names = String.join(" and ", members);
        return Kind.MEMBER_FOLDER.of(
                one
                        ? "the folder of %s was replaced or removed while it ran".formatted(names)
                        : "the folders of %s were replaced or removed while they ran"
                                .formatted(names),
                effects,
                seen.cures().saveAndRestore("rescue"));
    }

    /** Not a finding, because deleting all folders is also a way to start over. */
    Optional<String> emptyStart() {
        List<Path> copies = seen.cluster().earlierCopies();
        if (copies.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                Finding.oneLine(
                        "this cluster began empty, because no member had data. Earlier data is in %s; `%s` goes back to one of these. To drop this note, delete %s"
                                .formatted(
                                        String.join(
                                                ", ", copies.stream().map(Path::toString).toList()),
                                        seen.prompt().line(Cures.restore("PATH")),
                                        seen.dir().resolve(EarlierCopies.FILE))));
    }
}
