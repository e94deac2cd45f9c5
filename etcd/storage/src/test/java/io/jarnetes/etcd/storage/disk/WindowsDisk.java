package io.jarnetes.etcd.storage.disk;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** A disk with the rules of Windows, and those of its drives as containers see them. */
public final class WindowsDisk extends ForwardingDisk {

    /** The present name of each open file. */
    private final Map<DiskFile, Path> names = new HashMap<>();

    public WindowsDisk(Disk disk) {
        super(disk);
    }

    @Override
    public DiskFile open(Path path, OpenMode mode) {
        DiskFile file =
                new File(super.open(path, mode)) {
                    @Override
                    public long size() {
                        requireOwnName();
                        return super.size();
                    }

                    @Override
                    public void truncate(long size) {
                        requireOwnName();
                        super.truncate(size);
                    }

                    private void requireOwnName() {
                        if (!path.equals(names.get(this))) {
                            throw new DiskException(path, "was renamed while it was open");
                        }
                    }

                    @Override
                    public void close() {
                        names.remove(this);
                        super.close();
                    }
                };
        names.put(file, path);
        return file;
    }

    @Override
    public boolean tryRename(Path from, Path to) {
        if (names.containsValue(to)) {
            return false;
        }
        rename(from, to);
        return true;
    }

    @Override
    public void rename(Path from, Path to) {
        if (names.containsValue(to)
                || names.values().stream().anyMatch(open -> from.equals(open.getParent()))) {
            throw new DiskException(from, "cannot rename: permission denied");
        }
        super.rename(from, to);
        names.replaceAll((file, name) -> name.equals(from) ? to : name);
    }

    @Override
    public boolean delete(Path path) {
        if (names.containsValue(path)) {
            throw new DiskException(path, "cannot delete: permission denied");
        }
        return super.delete(path);
    }
}
