package io.jarnetes.etcd.server.boot;

import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.wal.Wal;
import java.nio.file.Path;

/** What a member's directories hold before it starts. */
public final class DataDirectory {
    private DataDirectory() {}

    /**
     * Whether the member has run before. Only a log says so: a failed start or a deletion may leave
     * empty directories.
     */
    public static boolean isInitialized(EtcdConfig config) {
        return Wal.exists(Disk.real(), config.walPath());
    }

    /** A proxy's directory and flags would otherwise found a new, empty cluster. */
    static void refuseProxy(Disk disk, Path dataDir) {
        if (disk.exists(dataDir.resolve("proxy"))) {
            throw new BootException(
                    disk.exists(dataDir.resolve("member"))
                            ? "invalid datadir; both member and proxy directories exist"
                            : "v2 http proxy has already been deprecated in 3.6");
        }
    }
}
