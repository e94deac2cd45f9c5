package io.jarnetes.cluster.directory;

import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.launcher.text.UserException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What other processes need to know once etcd's members have changed: the slots in {@code
 * jarnetes.members}, and in {@code jarnetes.unstarted} the members that were added but not started.
 * Every start corrects both from etcd's data, so a damaged file counts as missing.
 */
public final class MemberFile {

    private static final String SLOTS = "jarnetes.members";
    private static final String UNSTARTED = "jarnetes.unstarted";
    private static final String BETWEEN_WORDS = "\037";
    private static final String SLOT = "etcd-[1-9][0-9]?( [0-9]{1,5}){2} (VOTER|LEARNER|REMOVED)";

    /**
     * Why a member doesn't run, and the commands that start it.
     *
     * @param name the name under which the commands start it
     */
    public record Advice(String name, boolean learner, String cause, List<Command> commands) {

        /**
         * Adds a command that moves old data aside, because a new member must start empty.
         *
         * @param dir the data directory
         */
        public Advice clearing(Path dir) {
            Optional<String> shared = sharedFolder(dir, name);
            if (shared.isPresent()) {
                return new Advice(name, learner, cause + ", and " + shared.get(), commands);
            }
            Path folder = Manifests.memberFolder(dir, name);
            if (!MemberData.hasFiles(folder)) {
                return this;
            }
            List<Command> all = new ArrayList<>(commands);
            all.addFirst(
                    Command.moveAside(folder, folder.resolveSibling("old-" + name), Files::exists));
            return new Advice(
                    name,
                    learner,
                    cause + ", and " + folder + " still has an old member's data",
                    all);
        }
    }

    private MemberFile() {}

    /** Says so if a member's manifest names the data folder of another. */
    public static Optional<String> sharedFolder(Path dir, String name) {
        return Manifests.folderOwner(dir, name)
                .map(owner ->
                        "%s belongs to %s; give %s its own folder in its manifest"
                                .formatted(Manifests.memberFolder(dir, name), owner, name));
    }

    /** Whether the members are no longer those with which the cluster began. */
    public static boolean exists(Path dir) {
        return Files.exists(dir.resolve(SLOTS));
    }

    /** The members' folders in a data directory, including those of removed members. */
    public static List<Path> folders(Path dir) {
        return Files.isDirectory(dir)
                ? Disk.real().list(dir).stream()
                        .filter(MemberSlot::isName)
                        .sorted()
                        .map(dir::resolve)
                        .toList()
                : List.of();
    }

    static List<MemberSlot> slots(Path dir) {
        List<MemberSlot> slots = new ArrayList<>();
        for (String line : lines(dir.resolve(SLOTS))) {
            if (!line.matches(SLOT)) {
                return List.of();
            }
            String[] words = line.split(" ", -1);
            slots.add(
                    new MemberSlot(
                            MemberSlot.numberOf(words[0]),
                            Integer.parseInt(words[1]),
                            Integer.parseInt(words[2]),
                            MemberSlot.Role.valueOf(words[3])));
        }
        return slots;
    }

    public static void write(Path dir, List<MemberSlot> slots) throws IOException {
        PrivateFile.write(
                dir.resolve(SLOTS),
                slots.stream()
                        .map(slot ->
                                "%s %s %s %s\n"
                                        .formatted(
                                                slot.name(),
                                                slot.clientPort(),
                                                slot.peerPort(),
                                                slot.role()))
                        .collect(Collectors.joining()));
    }

    /** The members that were added but not started. Without a quorum, etcd may not list them. */
    public static List<Advice> unstarted(Path dir) {
        return lines(dir.resolve(UNSTARTED)).stream()
                .filter(line -> line.matches("etcd-[0-9]+\t(true|false)\t.+\t.*"))
                .map(line -> List.of(line.split("\t", -1)))
                .map(fields ->
                        new Advice(
                                fields.get(0),
                                Boolean.parseBoolean(fields.get(1)),
                                fields.get(2),
                                commands(fields)))
                .map(advice -> advice.clearing(dir))
                .toList();
    }

    /** An added voter counts for the quorum even before it starts. */
    public static long unstartedVoters(Path dir) {
        return unstarted(dir).stream().filter(advice -> !advice.learner()).count();
    }

    public static void writeUnstarted(Path dir, List<Advice> all, Policy policy)
            throws IOException {
        if (all.isEmpty()) {
            Files.deleteIfExists(dir.resolve(UNSTARTED));
            return;
        }
        PrivateFile.write(
                dir.resolve(UNSTARTED),
                all.stream()
                        .map(each ->
                                "%s\t%s\t%s\t%s\n"
                                        .formatted(
                                                each.name(),
                                                each.learner(),
                                                each.cause(),
                                                policy.explains() ? fields(each.commands()) : ""))
                        .collect(Collectors.joining()));
    }

    private static String fields(List<Command> commands) {
        return commands.stream()
                .map(each ->
                        each.program() + BETWEEN_WORDS + String.join(BETWEEN_WORDS, each.words()))
                .collect(Collectors.joining("\t"));
    }

    /** Earlier releases have stored text. Then a start is advised, whose error has the rest. */
    private static List<Command> commands(List<String> fields) {
        if (fields.get(3).isEmpty()) {
            // The policy has withheld them.
            return List.of();
        }
        List<Command> commands = new ArrayList<>();
        for (String field : fields.subList(3, fields.size())) {
            List<String> words = new ArrayList<>(List.of(field.split(BETWEEN_WORDS, -1)));
            try {
                commands.add(new Command(Command.Program.valueOf(words.removeFirst()), words));
            } catch (IllegalArgumentException e) {
                return List.of(Command.jarnetes("member", "start", fields.getFirst()));
            }
        }
        return commands;
    }

    private static List<String> lines(Path file) {
        try {
            return Files.exists(file)
                    ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList()
                    : List.of();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw UserException.because(file + " can't be read", e);
        }
    }
}
