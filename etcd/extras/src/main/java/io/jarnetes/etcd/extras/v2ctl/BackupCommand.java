package io.jarnetes.etcd.extras.v2ctl;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.base.log.ConsoleLog;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.etcdutl.Backup;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** {@code backup}: copies the data directory of a member, which needn't be running. */
final class BackupCommand implements Command {
    private @Nullable Flag<String> dataDir;
    private @Nullable Flag<String> walDir;
    private @Nullable Flag<String> backupDir;
    private @Nullable Flag<String> backupWalDir;
    private @Nullable Flag<Boolean> withV3;

    @Override
    public String name() {
        return "backup";
    }

    @Override
    public void declare(Flags flags) {
        dataDir = flags.string("data-dir", "", "");
        walDir = flags.string("wal-dir", "", "");
        backupDir = flags.string("backup-dir", "", "");
        backupWalDir = flags.string("backup-wal-dir", "", "");
        withV3 = flags.bool("with-v3", false, "");
    }

    @Override
    public int run(V2Commands tool, List<String> words) {
        Backup.run(
                new Backup.Plan(
                        required("data-dir", dataDir),
                        path(walDir),
                        required("backup-dir", backupDir),
                        path(backupWalDir),
                        withV3 != null && withV3.get()),
                new ConsoleLog(tool.err(), "etcdutl/backup_command.go:1"));
        return 0;
    }

    private static Path required(String name, @Nullable Flag<String> flag) {
        return path(flag)
                .orElseThrow(() -> new ExitException("backup needs --" + name + " with a folder"));
    }

    private static Optional<Path> path(@Nullable Flag<String> flag) {
        return flag == null || flag.get().isEmpty()
                ? Optional.empty()
                : Optional.of(Path.of(Bytes.text(flag.get())));
    }
}
