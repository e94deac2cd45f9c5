package io.jarnetes.cluster.staticpods;

import io.jarnetes.cluster.components.Components;
import io.jarnetes.cluster.directory.MemberSlot;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.launcher.ComponentStatus;
import io.jarnetes.launcher.ComponentStatus.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Notices when etcd starts on replaced data, as after a restore. Its revision may then have gone
 * back, and the caches of its clients would wait for ever, or act on objects that no longer exist.
 */
final class ReplacedData {

    private final Path dir;
    private final Components components;
    private final Map<String, String> folders = new ConcurrentHashMap<>();
    private final Set<String> stale = ConcurrentHashMap.newKeySet();

    ReplacedData(Path dir, Components components) {
        this.dir = dir;
        this.components = components;
    }

    /**
     * An ID of the member's folder that changes when the folder is replaced; empty if there is no
     * data.
     */
    private Optional<String> identity(String name) {
        Path folder = Manifests.memberFolder(dir, name).resolve("member");
        try {
            BasicFileAttributes file = Files.readAttributes(folder, BasicFileAttributes.class);
            return Optional.of(folder + " " + file.fileKey() + " " + file.creationTime());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Records the folder of a new member, which doesn't exist yet when the member is launched. */
    void healthy(String name) {
        if (MemberSlot.isName(name) && !folders.containsKey(name)) {
            identity(name).ifPresent(folder -> folders.put(name, folder));
        }
    }

    void launched(String name) {
        stale.remove(name);
        if (folders.containsKey(name)) {
            stale.addAll(outdatedBy(List.of(name)));
            folders.remove(name);
        }
        healthy(name);
    }

    /** A member that drops the others may have been behind them. */
    void mayHaveGoneBack() {
        components.statuses().stream()
                .map(ComponentStatus::name)
                .filter(name -> !MemberSlot.isName(name))
                .forEach(stale::add);
    }

    /** The running components whose caches become stale if the given components restart now. */
    List<String> outdatedBy(Collection<String> restarted) {
        List<String> others =
                components.statuses().stream()
                        .filter(status -> status.state() == State.RUNNING)
                        .map(ComponentStatus::name)
                        .filter(name -> !restarted.contains(name))
                        .toList();
        boolean replaced =
                others.stream().noneMatch(MemberSlot::isName)
                        && restarted.stream()
                                .filter(folders::containsKey)
                                .anyMatch(name ->
                                        identity(name)
                                                .filter(now -> !now.equals(folders.get(name)))
                                                .isPresent());
        return others.stream().filter(name -> replaced || stale.contains(name)).toList();
    }
}
