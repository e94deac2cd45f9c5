package io.jarnetes.launcher.status;

import io.jarnetes.launcher.ComponentStatus.State;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.cluster.CommandLines;
import io.jarnetes.launcher.cluster.MemberAnswers;
import io.jarnetes.launcher.directory.DataDirectory;
import io.jarnetes.launcher.directory.MemberData;
import io.jarnetes.launcher.snapshot.OneCluster;
import io.jarnetes.launcher.text.ShellSyntax;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.os.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Chooses the repair that loses the least when the data of members is missing or wrong. */
record MemberRepairs(Evidence seen, ListedMembers list) {

    private static final String SPLIT = "don't form one cluster";

    /** The members have upstream's exit statuses, so only their last words tell. */
    private static final Pattern DAMAGE =
            Pattern.compile(
                    "(?i)has lost its data|has no data|was replaced|corrupt|database ends at|readable metadata|invalid database"
                            + "|already been bootstrapped|member[/\\\\](wal|snap)|"
                            + SPLIT);

    /** Errors of files whose content is intact. */
    private static final Pattern OBSTACLE =
            Pattern.compile(
                    "(?i)no space left|quota exceeded|read-only|denied|locked by|too many open");

    static boolean isAboutData(String reason) {
        return DAMAGE.matcher(reason).find() && !OBSTACLE.matcher(reason).find();
    }

    private Cures cures() {
        return seen.cures();
    }

    private String cause(MemberAnswers member) {
        // What follows a semicolon is advice, which the finding gives more exactly.
        String reason = seen.status(member.name()).lastReason().split("; ", 2)[0];
        if (reason.contains(SPLIT)) {
            return reason;
        }
        return MemberData.exists(member.member().folder())
                ? "the data of %s can't be used: %s".formatted(member.name(), reason)
                : member.name() + " has lost its data";
    }

    /** For a member whose data a majority still has. */
    Finding replace(MemberAnswers member, String effect) {
        return new Finding(
                "member-data",
                cause(member),
                List.of(
                        effect,
                        "nothing is lost: as a new member, it gets the data from the others"),
                replacement(member));
    }

    List<String> replacement(MemberAnswers member) {
        JsonNode entry = list.entry(member);
        if (entry.isEmpty()) {
            // Its ID is known only once the others answer.
            return List.of(cures().jarnetes("status"));
        }
        String name = member.name();
        List<String> commands = new ArrayList<>();
        if (seen.runs(name) || seen.status(name).state() == State.WAITING) {
            commands.add(cures().jarnetes("member", "stop", name));
        }
        commands.add(cures().etcdctl("member", "remove", ListedMembers.id(entry)));
        if (Files.exists(files(member))) {
            commands.add(ShellSyntax.current().remove(files(member)));
        }
        commands.add(
                cures().etcdctl("member", "add", name, "--peer-urls", member.member().peerUrl()));
        commands.add(cures().jarnetes("member", "start", name));
        return commands;
    }

    /** Only this is etcd's: a manifest may name a folder that has other files too. */
    private static Path files(MemberAnswers member) {
        return member.member().folder().resolve("member");
    }

    /** For a cluster in which no majority has usable data. */
    Finding restore(List<MemberAnswers> lost) {
        String cause = String.join("; ", lost.stream().map(this::cause).distinct().toList());
        String effect = "etcd can't get a quorum until all members are restored";
        List<MemberAnswers> left =
                seen.survey().members().stream().filter(member -> !lost.contains(member)).toList();
        // A member that was restarted without a quorum doesn't tell its revision.
        if (left.size() > 1 && left.stream().anyMatch(member -> revision(member) == 0)) {
            return new Finding(
                    "quorum-data",
                    cause,
                    List.of(effect, "the last writes may be lost"),
                    cures().restoreSurvivors());
        }
        Optional<MemberAnswers> survivor = survivor(lost);
        if (survivor.isPresent()) {
            return fromMember("quorum-data", cause, effect, survivor.get());
        }
        Optional<Path> source =
                lost.stream()
                        .map(member -> member.member().folder())
                        .filter(MemberData::hasKeys)
                        .max(Comparator.comparingLong(MemberData::appliedIndex))
                        .map(MemberData::database)
                        .or(this::newestSnapshot);
        if (source.isPresent()) {
            return new Finding(
                    "quorum-data",
                    cause,
                    List.of(
                            effect,
                            "what was written after %s can't be recovered".formatted(source.get())),
                    List.of(cures().jarnetes("snapshot", "restore", source.get().toString())));
        }
        return startOver(cause, lost);
    }

    /** A running {@code up} never begins an empty cluster in the place of one that it has seen. */
    private Finding startOver(String cause, List<MemberAnswers> lost) {
        String loss =
                "the objects can't be recovered, unless you have a backup for `%s`"
                        .formatted(cures().jarnetes("snapshot", "restore", "FILE"));
        if (seen.survey().elsewhere()) {
            return new Finding(
                    "data-lost",
                    cause,
                    List.of(loss, "on the host, `docker compose down --volumes` starts a lab over"),
                    List.of(cures().jarnetes("snapshot", "list")));
        }
        List<String> commands = new ArrayList<>(List.of(cures().jarnetes("stop")));
        for (MemberAnswers member : lost) {
            Path files = files(member);
            if (Files.exists(files)) {
                String aside = "damaged-" + member.name() + "-" + files.toFile().lastModified();
                commands.add(ShellSyntax.current().move(files, cures().dir().resolve(aside)));
            }
        }
        boolean usualPorts =
                seen.survey().options().apiserverPort()
                        == UpOptions.usual(cures().dir()).apiserverPort();
        commands.add(cures().jarnetes("up", "--detach") + (usualPorts ? "" : " --ephemeral-ports"));
        return new Finding(
                "data-lost",
                cause,
                List.of(
                        loss,
                        "the commands below start an empty cluster; add your own flags to the last"),
                commands);
    }

    private Optional<MemberAnswers> survivor(List<MemberAnswers> lost) {
        List<MemberAnswers> all = seen.survey().members();
        if (lost.size() < all.size()) {
            return newest(all.stream().filter(member -> !lost.contains(member)));
        }
        // None of them runs. Members that disagree are all refused, although some are intact.
        List<MemberAnswers> intact =
                all.stream()
                        .filter(member -> cause(member).contains(SPLIT) && revision(member) > 0)
                        .toList();
        try {
            List<CommandLines.Member> majority =
                    new OneCluster(cures().dir(), seen.survey().lines()::members).majority();
            return newest(intact.stream().filter(member -> majority.contains(member.member())));
        } catch (UserException noMajority) {
            return newest(intact.stream());
        }
    }

    private Optional<MemberAnswers> newest(Stream<MemberAnswers> members) {
        return members.max(Comparator.comparingLong(this::revision));
    }

    private long revision(MemberAnswers member) {
        return seen.runs(member.name())
                ? member.revision()
                : MemberData.read(member.member().folder()).map(MemberData::revision).orElse(0L);
    }

    private Optional<Path> newestSnapshot() {
        try (Stream<Path> files = Folders.list(DataDirectory.snapshots(cures().dir()))) {
            return files.filter(file -> file.toString().endsWith(".zip"))
                    .max(Comparator.comparingLong(file -> file.toFile().lastModified()));
        } catch (IOException e) {
            // The folder exists only once a snapshot was saved.
            return Optional.empty();
        }
    }

    private Finding fromMember(String kind, String cause, String effect, MemberAnswers source) {
        List<String> commands = new ArrayList<>();
        if (seen.runs(source.name())) {
            commands.add(cures().jarnetes("member", "stop", source.name()));
        }
        commands.add(cures().jarnetes("snapshot", "restore", source.member().folder().toString()));
        return new Finding(
                kind,
                cause,
                List.of(
                        effect,
                        "writes that haven't reached %s can't be recovered, and after a crash its last ones may be lost too"
                                .formatted(source.name())),
                commands);
    }

    /** For running members that disagree; the leader with the most writes wins. */
    Finding reunite(String why) {
        return fromMember(
                "members-differ",
                "etcd's members " + SPLIT + ": " + why,
                "the API server gets different answers from them",
                Collections.max(
                        seen.survey().members(),
                        Comparator.comparing((MemberAnswers member) ->
                                        member.row().leader().equals("yes"))
                                .thenComparingLong(MemberAnswers::revision)));
    }

    /** A running member still has its files open, so its data can be saved. */
    Finding rescue(MemberAnswers member) {
        String name = "rescue-" + member.revision();
        return new Finding(
                "member-folder",
                "the folder of %s was replaced or removed while it ran".formatted(member.name()),
                List.of("it still serves its data, but loses that when it stops"),
                List.of(
                        cures().jarnetes("snapshot", "save", name),
                        cures().jarnetes("snapshot", "restore", name)));
    }
}
