package io.jarnetes.cluster.directory;

import io.jarnetes.base.log.RotatedFile;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.os.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What one start creates in a data directory. That is neither what it finds there, nor what the
 * user adds while it runs, such as snapshots.
 */
public final class CreatedFiles {
    private static final Pattern NAMES =
            Pattern.compile(
                    "etcd-\\d+|pki|logs|join|webhooks|manifests|static-pods|replaced|restore(\\.lock)?"
                            + "|(console\\.(url|token)|authentication-config\\.yaml"
                            + "|jarnetes\\.(earlier|env|heap|holder|json|lock|restored|state|volumes))(\\.part)?");

    private final Path dir;
    private final List<Path> found;

    /** Call this before the start. */
    public CreatedFiles(Path dir) {
        this.dir = dir;
        this.found = Copies.children(dir).toList();
    }

    /** Deletes them, and then the directory if it has nothing else. */
    public void delete(ClusterSpec options) {
        try {
            for (Path entry : in(dir, options)) {
                if (!found.contains(entry)) {
                    Folders.delete(entry);
                }
            }
        } catch (IOException e) {
            throw UserException.because("the files created in " + dir + " can't be deleted", e);
        }
        try {
            // A caller that has created an empty folder for this start may have been killed since.
            if (found.isEmpty() && !Files.isSymbolicLink(dir)) {
                Folders.deleteIfEmpty(dir);
            }
        } catch (IOException e) {
            // It has files of the user, or is a mount point.
        }
    }

    /** The entries of a directory that some start with these options has created. */
    static List<Path> in(Path dir, ClusterSpec options) {
        List<Path> auditLogs = auditLogs(options);
        return Copies.children(dir)
                .filter(entry -> {
                    String name = String.valueOf(entry.getFileName());
                    return NAMES.matcher(name).matches()
                            || Swap.isStaging(name)
                            || auditLogs.stream().anyMatch(log -> log.startsWith(entry));
                })
                .toList();
    }

    private static List<Path> auditLogs(ClusterSpec options) {
        List<Path> logs = new ArrayList<>();
        for (String path :
                new ExtraArgs(options.components(), "kube-apiserver").list("audit-log-path")) {
            Path log = Path.of(path).toAbsolutePath().normalize();
            logs.add(log);
            logs.addAll(RotatedFile.backupsOf(log));
        }
        return logs;
    }
}
