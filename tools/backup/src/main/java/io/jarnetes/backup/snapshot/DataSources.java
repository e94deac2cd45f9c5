package io.jarnetes.backup.snapshot;

import io.jarnetes.backup.snapshot.SourceReader.Place;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.advice.DataSource;
import io.jarnetes.cluster.components.CommandLines.Member;
import io.jarnetes.cluster.directory.Copies;
import io.jarnetes.cluster.directory.LastRestore;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.directory.TemporaryFolder;
import io.jarnetes.etcd.access.reader.SnapshotReader;
import io.jarnetes.etcd.server.apply.LogReplay;
import io.jarnetes.etcd.storage.disk.CorruptFileException;
import io.jarnetes.etcd.storage.disk.DiskException;
import io.jarnetes.etcd.storage.disk.FileLockedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds all copies of etcd's data that a data directory has. Reading them is slow and a waiting
 * {@code up} asks again and again, so the answer is kept until a file changes.
 */
public final class DataSources {
    /** From a member's folder to its files. */
    private static final int MEMBER_DEPTH = 3;

    private final Map<String, String> env;
    private List<String> stamps = List.of();
    private List<DataSource> known = List.of();

    public DataSources(Map<String, String> env) {
        this.env = env;
    }

    /**
     * @param mayOpen asked before each member's files are opened
     * @return empty if a member's files may not be opened
     * @throws UserException if there is no room for temporary files
     */
    public synchronized Optional<List<DataSource>> read(
            Path dir, List<Member> members, Predicate<String> mayOpen) {
        if (!members.stream().map(Member::name).allMatch(mayOpen)) {
            return Optional.empty();
        }
        List<Path> others =
                Copies.find(
                        dir,
                        members.stream().map(Member::folder).toList(),
                        members.stream().map(Member::files).toList());
        List<String> now =
                Stream.of(
                                members.stream().map(Member::folder),
                                others.stream(),
                                Stream.of(dir.resolve("pki"), dir.resolve(LastRestore.FILE)))
                        .flatMap(paths -> paths)
                        .flatMap(path -> Copies.below(path, MEMBER_DEPTH))
                        .map(path ->
                                path
                                        + " "
                                        + path.toFile().length()
                                        + " "
                                        + path.toFile().lastModified())
                        .toList();
        if (!now.equals(stamps)) {
            SourceReader reader =
                    new SourceReader(
                            dir, SourceReader.Purpose.RESTORE, env, new CompletableFuture<>());
            try (TemporaryFolder temporary = new TemporaryFolder(env)) {
                // Without temporary files, intact sources would seem unreadable.
                temporary.newFile("probe");
                for (Member member : members) {
                    if (!mayOpen.test(member.name())) {
                        return Optional.empty();
                    }
                    reader.read(Survivors.place(member, temporary));
                }
            }
            others.forEach(path -> reader.read(new Place(path, path, "")));
            known = reader.sources();
            stamps = now;
        }
        return Optional.of(known);
    }

    /** Why a stopped member can't start on its folder; empty if no damage is found. */
    public static Optional<String> damage(Path folder) {
        Path file = MemberData.database(folder);
        if (Files.notExists(file) || (Files.exists(file) && file.toFile().length() == 0)) {
            // A start builds the database again, if the WAL has everything.
            return LogReplay.beginsEmpty(MemberData.wal(folder))
                    ? Optional.empty()
                    : Optional.of(file + " is missing or empty");
        }
        try (SnapshotReader _ =
                SnapshotReader.open(
                        file,
                        (database, _, _) -> LogReplay.read(MemberData.wal(folder), database))) {
            return Optional.empty();
        } catch (CorruptFileException e) {
            return Optional.of(e.file() + " is damaged: " + e.found());
        } catch (FileLockedException e) {
            return Optional.empty();
        } catch (DiskException e) {
            // Without a system error, the WAL doesn't continue the database. A start can bridge
            // that only with a database from the leader.
            boolean gap =
                    e.getCause() == null
                            && Copies.children(file.resolveSibling(""))
                                    .noneMatch(each -> each.toString().endsWith(".snap.db"));
            return gap ? Optional.of(Sentence.of(e)) : Optional.empty();
        } catch (RuntimeException e) {
            // The member may be starting, or able to recover. If it isn't, its start says why.
            return Optional.empty();
        }
    }

    /** Whether permissions or another process keep us from reading a source. */
    static boolean isClosed(Path source) {
        return !Copies.below(source, MEMBER_DEPTH).allMatch(Files::isReadable)
                || MemberData.isInUse(source);
    }
}
