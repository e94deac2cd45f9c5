package io.jarnetes.tests.simulation.cluster.storage;

import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.disk.DiskFile;
import io.jarnetes.etcd.storage.disk.ForwardingDisk;
import io.jarnetes.etcd.storage.disk.OpenMode;
import java.nio.file.Path;

/** A disk whose files claim to be synced but aren't. */
public final class UnsyncedDisk extends ForwardingDisk {
    public UnsyncedDisk(Disk disk) {
        super(disk);
    }

    @Override
    public DiskFile open(Path path, OpenMode mode) {
        return new File(super.open(path, mode)) {
            @Override
            public void sync() {
                // This is the planted fault.
            }
        };
    }
}
