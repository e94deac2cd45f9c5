package io.jarnetes.backup.snapshot;

import io.jarnetes.base.Invocation;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.components.Subprogram;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.directory.MemberFolders;
import io.jarnetes.cluster.directory.Staging;
import io.jarnetes.cluster.directory.Swap;
import io.jarnetes.etcd.ctl.etcdutl.EtcdutlProgram;
import io.jarnetes.etcd.storage.alarm.AlarmStore;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.BackendOptions;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.os.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The members that a restore builds in the {@link Staging} folder of this name. */
record RestoredMembers(Path dir, String name) {

    /**
     * Writes the data of all members.
     *
     * @param bump what to add to the revision
     * @param alarmed whether the database has alarms, which are cleared
     * @param keys null to leave the cluster's own
     * @return the new revision
     */
    long fill(
            Path database,
            long bump,
            boolean alarmed,
            @Nullable Path keys,
            CommandLines lines,
            Invocation invocation) {
        Path fresh = dir.resolve(name).resolve(Swap.NEW);
        List<CommandLines.Member> members = lines.members();
        for (CommandLines.Member member : members) {
            Subprogram.run(
                    new EtcdutlProgram()::run,
                    invocation,
                    List.of(
                            "snapshot",
                            "restore",
                            database.toAbsolutePath().toString(),
                            "--data-dir=" + fresh.resolve(member.name()),
                            "--name=" + member.name(),
                            "--initial-advertise-peer-urls=" + member.peerUrl(),
                            "--initial-cluster=" + lines.initialCluster(),
                            // New IDs keep replaced members out of the restored cluster.
                            "--initial-cluster-token=" + name,
                            // Opening the backup has checked the hash, and a member's db has none.
                            "--skip-hash-check",
                            "--bump-revision=" + bump,
                            "--mark-compacted"));
            if (alarmed) {
                clearAlarms(fresh.resolve(member.name()));
            }
        }
        long revision =
                MemberData.read(fresh.resolve(members.getFirst().name())).orElseThrow().revision();
        try {
            if (keys != null) {
                EncryptionKeys.copy(keys, fresh.resolve(Swap.KEYS));
            }
            // The folder of a removed member would seem newer than the restored ones.
            for (Path folder : MemberFolders.in(dir)) {
                if (!Files.exists(fresh.resolve(folder.getFileName()))) {
                    Files.createFile(fresh.resolve(folder.getFileName() + Swap.GONE));
                }
            }
            Files.createDirectory(fresh.resolveSibling(Swap.OLD + revision));
            Platform.current().syncDirectory(fresh);
            Platform.current().syncDirectory(dir.resolve(name));
        } catch (IOException e) {
            throw DataDirectory.unwritable(e);
        }
        return revision;
    }

    /** The alarms belong to members that no longer exist. etcd raises them again if necessary. */
    private static void clearAlarms(Path folder) {
        try (Backend backend =
                Backend.open(
                        Disk.real(),
                        MemberData.database(folder),
                        Options.DEFAULTS,
                        BackendOptions.defaults())) {
            AlarmStore alarms = AlarmStore.open(backend);
            alarms.get(AlarmStore.AlarmType.NONE)
                    .forEach(alarm -> alarms.deactivate(alarm.memberId(), alarm.type()));
            backend.commit();
        }
    }
}
