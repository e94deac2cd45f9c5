package io.jarnetes.cluster.directory;

import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.state.MemberAdvice;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.etcd.storage.disk.Disk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The folders of etcd's members in a data directory. */
public final class MemberFolders {

    private MemberFolders() {}

    /** Includes those of removed members. */
    public static List<Path> in(Path dir) {
        return Files.isDirectory(dir)
                ? Disk.real().list(dir).stream()
                        .filter(MemberSlot::isName)
                        .sorted()
                        .map(dir::resolve)
                        .toList()
                : List.of();
    }

    /** Says so if a member's manifest names the data folder of another. */
    public static Optional<String> shared(Path dir, String name) {
        return Manifests.folderOwner(dir, name)
                .map(owner ->
                        "%s belongs to %s; give %s its own folder in its manifest"
                                .formatted(Manifests.memberFolder(dir, name), owner, name));
    }

    /** Adds a command that moves old data aside, because a new member must start empty. */
    public static MemberAdvice clearing(Path dir, MemberAdvice advice) {
        String name = advice.name();
        Path folder = Manifests.memberFolder(dir, name);
        List<Command> commands = new ArrayList<>(advice.commands());
        Optional<String> obstacle = shared(dir, name);
        if (obstacle.isEmpty() && MemberData.hasFiles(folder)) {
            commands.addFirst(
                    Command.moveAside(folder, folder.resolveSibling("old-" + name), Files::exists));
            obstacle = Optional.of(folder + " still has an old member's data");
        }
        return obstacle.map(text ->
                        new MemberAdvice(
                                name, advice.learner(), advice.cause() + ", and " + text, commands))
                .orElse(advice);
    }
}
