package io.jarnetes.inspect.snapshot;

import io.jarnetes.base.Invocation;
import io.jarnetes.cluster.components.CommandLines.Member;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.TemporaryFolder;
import io.jarnetes.cluster.members.OneCluster;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.etcd.ctl.reader.SnapshotReader;
import io.jarnetes.etcd.server.apply.LogReplay;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.disk.DiskException;
import io.jarnetes.inspect.InspectException;
import io.jarnetes.inspect.backup.Backup;
import io.jarnetes.launcher.text.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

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
            Path dir,
            Policy policy,
            List<Member> members,
            TemporaryFolder temporary,
            Invocation invocation)
            throws IOException {
        List<Member> readable = new ArrayList<>();
        List<MemberData> running = new ArrayList<>();
        for (Member member : members) {
            if (MemberData.exists(member.folder()) && MemberData.isInUse(member.folder())) {
                Member copy = copy(member, temporary.path().resolve(member.name()));
                MemberData.read(copy.folder()).ifPresent(running::add);
                readable.add(copy);
            } else {
                readable.add(member);
            }
        }
        // Stopped members whose folders were replaced must not outvote a running member.
        Predicate<MemberData> votes =
                data -> running.isEmpty() || running.stream().anyMatch(data::isSameClusterAs);
        List<Member> agreeing = new OneCluster(dir, policy, () -> readable).majority(votes);
        // Reading a WAL is slow, and a comparator would do it for each comparison.
        Map<Member, Long> lastIndexes = new HashMap<>();
        agreeing.forEach(member -> lastIndexes.put(member, lastIndex(member.folder())));
        List<Member> ordered =
                agreeing.stream()
                        .sorted(
                                Comparator.comparingLong(
                                        member -> -lastIndexes.getOrDefault(member, -1L)))
                        .toList();
        if (ordered.isEmpty()) {
            throw new UserException(
                    "no member of etcd has readable data in "
                            + dir
                            + (members.stream().map(Member::folder).anyMatch(MemberData::hasFiles)
                                    ? "; `jarnetes open %s --salvage` shows what is intact"
                                            .formatted(ShellSyntax.current().quoted(dir))
                                    : ""));
        }
        // The caller opens the last one, and so reports its damage.
        Member best =
                ordered.stream()
                        .filter(member ->
                                member.equals(ordered.getLast()) || opens(member, invocation))
                        .findFirst()
                        .orElseThrow();
        if (agreeing.size() < members.size()) {
            invocation
                    .err()
                    .printf(
                            "Warning: only %s of %s members have this cluster's data; saving that of %s%n",
                            agreeing.size(), members.size(), best.name());
        }
        return best.folder();
    }

    /** Only reading all keys finds a damaged page in the middle of a database. */
    private static boolean opens(Member member, Invocation invocation) {
        try (Backup _ = Backup.open(member.folder(), null, invocation)) {
            return true;
        } catch (InspectException e) {
            if (invocation.stop().isDone()) {
                throw e;
            }
            invocation.err().printf("Warning: leaving out %s: %s%n", member.name(), e.getMessage());
            return false;
        }
    }

    /** A member that waits for a quorum locks its files, but doesn't change its database. */
    private static Member copy(Member member, Path copy) throws IOException {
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
                return new Member(member.name(), copy, member.clientUrl(), member.peerUrl());
            }
        }
        throw new UserException(
                member.name()
                        + " serves no snapshot, and its database keeps changing; stop it first");
    }

    /** Returns -1 for a damaged WAL, so that any member with an intact one is preferred. */
    private static long lastIndex(Path folder) {
        try (Backend database = SnapshotReader.database(MemberData.database(folder))) {
            return LogReplay.read(MemberData.wal(folder), database).lastIndex();
        } catch (DiskException e) {
            return -1;
        }
    }
}
