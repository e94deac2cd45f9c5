package io.jarnetes.inspect.backup;

import io.jarnetes.base.output.Sentence;
import io.jarnetes.etcd.ctl.reader.SnapshotReader;
import io.jarnetes.etcd.server.apply.LogReplay;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.disk.CorruptFileException;
import io.jarnetes.etcd.storage.disk.DiskException;
import io.jarnetes.inspect.InspectException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** A member's database, and the committed entries of its WAL that the database lacks. */
record StoppedMember(BackupFile file, LogReplay log) {

    /**
     * The member in a data directory. Of the members of {@code up}, it is the one that knows most.
     *
     * @param opener checks a db file
     */
    static StoppedMember newest(Path dir, Function<Path, BackupFile> opener) {
        return members(dir).stream()
                .map(member -> read(member, opener.apply(database(member))))
                .max(Comparator.comparingLong(member -> member.log().lastIndex()))
                .orElseThrow(() ->
                        new InspectException(
                                dir
                                        + " is not a data directory of etcd: it has no member/snap/db"));
    }

    /** The folders that have {@code snap} and {@code wal}. */
    private static List<Path> members(Path dir) {
        try (Stream<Path> children = Files.list(dir)) {
            Stream<Path> ofUp =
                    children.filter(child -> child.getFileName().toString().matches("etcd-\\d+"))
                            .sorted()
                            .map(child -> child.resolve("member"));
            // A folder that we may not enter is kept, so that the error names the permission.
            return Stream.concat(Stream.of(dir, dir.resolve("member")), ofUp)
                    .filter(member ->
                            Files.isDirectory(member) && !Files.notExists(database(member)))
                    .toList();
        } catch (IOException e) {
            throw new InspectException(Sentence.of(e), e);
        }
    }

    private static Path database(Path member) {
        return member.resolve("snap").resolve("db");
    }

    private static StoppedMember read(Path member, BackupFile file) {
        Path wal = member.resolve("wal");
        try (Backend database = SnapshotReader.database(file.database())) {
            return new StoppedMember(file, LogReplay.read(wal, database));
        } catch (DiskException e) {
            throw new InspectException(
                    "the WAL in %s can't be read (%s); name %s to open the database without its last entries"
                            .formatted(
                                    wal,
                                    e instanceof CorruptFileException corrupt
                                            ? "it is damaged: " + corrupt.found()
                                            : e.getMessage(),
                                    file.database()),
                    e);
        }
    }
}
