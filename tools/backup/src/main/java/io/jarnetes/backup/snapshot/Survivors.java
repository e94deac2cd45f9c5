package io.jarnetes.backup.snapshot;

import io.jarnetes.base.Invocation;
import io.jarnetes.cluster.advice.DataChoice;
import io.jarnetes.cluster.advice.DataSource;
import io.jarnetes.cluster.components.CommandLines.Member;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.directory.TemporaryFolder;
import io.jarnetes.cluster.state.MemberList;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.etcd.storage.disk.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Finds the folder to save when no member serves clients, or too few run for a quorum. */
final class Survivors {

    private static final int COPY_TRIES = 5;

    private Survivors() {}

    /**
     * The folder, or a temporary copy of it, of the member that has the most writes.
     *
     * @throws UserException if none has data, or it isn't clear which are the cluster
     */
    static Path newest(
            Path dir, List<Member> members, TemporaryFolder temporary, Invocation invocation) {
        SourceReader reader =
                new SourceReader(
                        dir, SourceReader.Purpose.SAVE, invocation.env(), invocation.stop());
        Map<Path, Path> readable = new HashMap<>();
        for (Member member : members) {
            SourceReader.Place place = place(member, temporary);
            readable.put(place.path(), place.read());
            reader.read(place);
        }
        // A part of a folder may lack writes, which a backup must not hide.
        List<DataSource> whole =
                reader.sources().stream()
                        .filter(source ->
                                source.isRestorable() && readable.containsKey(source.path()))
                        .toList();
        if (whole.isEmpty()) {
            throw new UserException(
                    "no member of etcd has readable data in "
                            + dir
                            + (members.stream().map(Member::folder).anyMatch(MemberData::hasFiles)
                                    ? "; `jarnetes open %s --salvage` shows what is intact"
                                            .formatted(ShellSyntax.current().quoted(dir))
                                    : ""));
        }
        List<DataSource> usable = DataChoice.among(whole).usable();
        if (!MemberList.isQuorum(usable.size(), whole.size())
                && usable.stream()
                        .noneMatch(source -> source.access() == DataSource.Access.IN_USE)) {
            throw new UserException(
                    "etcd's members don't form one cluster, and no majority of them agrees; copy their folders instead");
        }
        // Unlike a restore, a snapshot takes only committed writes.
        DataSource best = Collections.max(usable, Comparator.comparingLong(DataSource::revision));
        if (usable.size() < members.size()) {
            invocation
                    .err()
                    .printf(
                            "Warning: only %s of %s members have this cluster's data; saving that of %s%n",
                            usable.size(), members.size(), best.member());
        }
        return Objects.requireNonNull(readable.get(best.path()));
    }

    static SourceReader.Place place(Member member, TemporaryFolder temporary) {
        Path folder = member.folder();
        try {
            Path read =
                    MemberData.isInUse(folder)
                            ? copy(member, temporary.path().resolve(member.name()))
                            : folder;
            return new SourceReader.Place(folder, read, member.name());
        } catch (IOException e) {
            throw UserException.because(folder + " can't be copied", e);
        }
    }

    /** A member that waits for a quorum locks its files, but doesn't change its database. */
    private static Path copy(Member member, Path copy) throws IOException {
        Path database = MemberData.database(member.folder());
        Path wal = MemberData.wal(member.folder());
        Files.createDirectories(MemberData.wal(copy));
        Files.createDirectories(MemberData.database(copy).resolveSibling(""));
        for (int i = 0; i < COPY_TRIES; i++) {
            Files.copy(database, MemberData.database(copy), StandardCopyOption.REPLACE_EXISTING);
            if (Files.mismatch(database, MemberData.database(copy)) < 0) {
                for (String segment : Disk.real().list(wal)) {
                    if (segment.endsWith(".wal")) {
                        Files.copy(wal.resolve(segment), MemberData.wal(copy).resolve(segment));
                    }
                }
                return copy;
            }
        }
        throw new UserException(
                member.name()
                        + " serves no snapshot, and its database keeps changing; stop it first");
    }
}
