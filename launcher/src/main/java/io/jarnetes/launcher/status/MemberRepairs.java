package io.jarnetes.launcher.status;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.launcher.ComponentStatus.State;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.advice.Cures;
import io.jarnetes.launcher.advice.Finding;
import io.jarnetes.launcher.cluster.CommandLines;
import io.jarnetes.launcher.directory.DataDirectory;
import io.jarnetes.launcher.directory.LabContainer;
import io.jarnetes.launcher.directory.MemberData;
import io.jarnetes.launcher.directory.MemberFile;
import io.jarnetes.launcher.directory.Policy;
import io.jarnetes.launcher.members.OneCluster;
import io.jarnetes.launcher.observe.MemberAgreement;
import io.jarnetes.launcher.observe.MemberAnswers;
import io.jarnetes.launcher.text.ShellSyntax;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.os.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Chooses the repair that loses the least when the data of members is missing or wrong. */
record MemberRepairs(Evidence seen, ListedMembers list) {

    private static final String SPLIT = "don't form one cluster";

    /**
     * Errors about damaged data. A member's exit status is upstream's, and doesn't show the cause.
     */
    private static final Pattern DAMAGE =
            Pattern.compile(
                    "(?i)has lost its data|has no data|was replaced|corrupt|database ends at|readable metadata|invalid database"
                            + "|already been bootstrapped|member[/\\\\](wal|snap)|"
                            + SPLIT);

    /** Errors that name a file, but don't mean that its content is damaged. */
    private static final Pattern ACCESS_ERROR =
            Pattern.compile(
                    "(?i)no space left|quota exceeded|read-only|denied|locked by|too many open");

    static boolean isAboutData(String reason) {
        return DAMAGE.matcher(reason).find() && !ACCESS_ERROR.matcher(reason).find();
    }

    private Cures cures() {
        return seen.cures();
    }

    private String cause(MemberAnswers member) {
        // Drop the advice after the semicolon, because the finding has its own commands.
        // A semicolon inside parentheses is still part of the cause.
        String reason = seen.status(member.name()).lastReason().split("; (?![^(]*\\))", 2)[0];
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
            // The member's ID is unknown until another member answers.
            return List.of(cures().jarnetes("status"));
        }
        String name = member.name();
        List<String> commands = new ArrayList<>();
        if (seen.runs(name) || seen.status(name).state() == State.WAITING) {
            commands.add(cures().jarnetes("member", "stop", name));
        }
        commands.addAll(
                cures().replaceMember(
                                member.member(),
                                ListedMembers.id(entry),
                                Trees.flag(entry, "isLearner"),
                                false));
        return commands;
    }

    /** For a cluster in which no majority has usable data. */
    Finding restore(List<MemberAnswers> lost) {
        String cause = String.join("; ", lost.stream().map(this::cause).distinct().toList());
        String effect = "etcd can't get a quorum until all members are restored";
        List<MemberAnswers> left =
                seen.survey().members().stream().filter(member -> !lost.contains(member)).toList();
        List<MemberAnswers> survivors =
                left.isEmpty() ? newestIntact(lost).stream().toList() : left;
        if (!survivors.isEmpty()) {
            return restoreFrom(survivors, "quorum-data", cause, effect);
        }
        // The last resort is the folder of a removed member, or one that a manifest has left.
        Optional<Path> source =
                newestDatabase(lost.stream().map(member -> member.member().folder()))
                        .or(this::newestSnapshot)
                        .or(() -> newestDatabase(MemberFile.folders(cures().dir()).stream()));
        if (source.isPresent()) {
            return new Finding(
                    "quorum-data",
                    cause,
                    List.of(
                            effect,
                            "what was written after %s can't be recovered".formatted(source.get())),
                    List.of(cures().restore(source.get().toString())));
        }
        return startOver(cause, lost);
    }

    /**
     * Needs a restart, because a running {@code up} never replaces its cluster with an empty one.
     */
    private Finding startOver(String cause, List<MemberAnswers> lost) {
        String loss =
                "the objects can't be recovered, unless you have a backup for `%s`"
                        .formatted(cures().restore("FILE"));
        if (seen.survey().elsewhere() || LabContainer.isIndicatedBy(System.getenv())) {
            return new Finding(
                    "data-lost",
                    cause,
                    List.of(loss, "on the host, `docker compose down --volumes` starts a lab over"),
                    List.of(cures().jarnetes("snapshot", "list")));
        }
        List<String> commands = new ArrayList<>(List.of(cures().jarnetes("stop")));
        for (MemberAnswers member : lost) {
            Path files = member.member().files();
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
                        "the commands below start an empty cluster; add your own flags to `up`"),
                commands);
    }

    /** If the members' folders disagree, {@code up} starts none, although some may be intact. */
    private Optional<MemberAnswers> newestIntact(List<MemberAnswers> all) {
        List<MemberAnswers> intact =
                all.stream()
                        .filter(member -> cause(member).contains(SPLIT) && revision(member) > 0)
                        .toList();
        try {
            List<CommandLines.Member> majority =
                    new OneCluster(cures().dir(), Policy.USUAL, seen.survey().lines()::members)
                            .majority();
            return newest(intact.stream().filter(member -> majority.contains(member.member())));
        } catch (UserException noMajority) {
            return newest(intact.stream());
        }
    }

    private Optional<MemberAnswers> newest(Stream<MemberAnswers> members) {
        return members.max(Comparator.comparingLong(this::revision));
    }

    private long revision(MemberAnswers member) {
        return MemberData.read(member.member().folder()).map(MemberData::revision).orElse(0L);
    }

    private static Optional<Path> newestDatabase(Stream<Path> folders) {
        return folders.filter(MemberData::hasKeys)
                .max(Comparator.comparingLong(MemberData::appliedIndex))
                .map(MemberData::database);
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

    private Finding restoreFrom(
            List<MemberAnswers> survivors, String kind, String cause, String effect) {
        String loss =
                "writes that haven't reached %s can't be recovered; after a crash, the last ones that did may be lost too"
                        .formatted(
                                String.join(
                                        " or ",
                                        survivors.stream().map(MemberAnswers::name).toList()));
        List<String> commands =
                cures().restoreFrom(survivors.stream().map(MemberAnswers::member).toList());
        return new Finding(kind, cause, List.of(effect, loss), commands);
    }

    /** For running members that disagree. */
    Finding disagreement(String why) {
        return restoreFrom(
                List.of(MemberAgreement.mostTrusted(seen.survey().members())),
                "members-differ",
                "etcd's members " + SPLIT + ": " + why,
                "the API server gets different answers from them");
    }

    /** A running member still has its files open, so its data can be saved. */
    Finding rescue(MemberAnswers member) {
        Path folder = member.member().folder();
        List<String> effects = new ArrayList<>();
        effects.add("the member still serves its old data, but loses it when it stops");
        effects.add("the commands below keep that data, except for writes between them");
        if (MemberData.exists(folder)) {
            effects.add(
                    "to use the folder's new data instead, run only `%s`"
                            .formatted(cures().restore(folder.toString())));
        }
        return new Finding(
                "member-folder",
                "the folder of %s was replaced or removed while it ran".formatted(member.name()),
                effects,
                cures().saveAndRestore("rescue"));
    }
}

