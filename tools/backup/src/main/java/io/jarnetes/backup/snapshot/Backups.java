package io.jarnetes.backup.snapshot;

import io.jarnetes.backup.files.Backup;
import io.jarnetes.base.Invocation;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.DirectoryLock;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.text.UserException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;

/** Opens backups with what is known about the data directories of {@code up}. */
public final class Backups {

    private Backups() {}

    /** Opens any backup, including a stopped cluster's data directory with its encryption keys. */
    public static Backup open(Path source, Backup.Damage damage, Invocation invocation) {
        if (Files.isDirectory(source) && DirectoryLock.isHeld(source)) {
            throw new UserException(
                    source
                            + " is in use by a running cluster; "
                            + (damage == Backup.Damage.SALVAGE
                                    ? "copy it now, and name the copy"
                                    : "read that with --data-dir " + source));
        }
        Path keys = Remembered.read(source).encryptionConfig();
        // The folders etcd-N are outdated once a manifest names another one.
        Path data =
                DataDirectory.movedFolders(source).stream()
                        .max(
                                Comparator.comparingLong(folder ->
                                        MemberData.read(folder)
                                                .map(MemberData::revision)
                                                .orElse(0L)))
                        .orElse(source);
        return Backup.open(data, Files.isReadable(keys) ? keys : null, damage, invocation);
    }
}
