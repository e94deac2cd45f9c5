package io.jarnetes.cluster.directory;

import io.jarnetes.base.log.RotatedFile;
import io.jarnetes.os.Folders;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The folder with a log for each component. Logs are rotated, so a cluster can run for months. */
public record Logs(Path folder) {

    private static final String SUFFIX = ".log";
    private static final RotatedFile.Limits LIMITS =
            new RotatedFile.Limits(10 << 20, 2, Duration.ZERO, false);

    /** The file with a component's newest lines. */
    public Path file(String component) {
        return folder.resolve(component + SUFFIX);
    }

    /** Opens a component's log for appending. */
    public OutputStream open(String component) throws IOException {
        return new RotatedFile(file(component), LIMITS, Clock.systemUTC());
    }

    /** The components that have a log, in alphabetical order. */
    public List<String> components() throws IOException {
        if (Files.notExists(folder)) {
            return List.of();
        }
        List<Path> files;
        try (Stream<Path> all = Folders.list(folder.toAbsolutePath())) {
            files = all.filter(file -> file.toString().endsWith(SUFFIX)).toList();
        }
        Set<Path> backups =
                files.stream()
                        .flatMap(file -> RotatedFile.backupsOf(file).stream())
                        .collect(Collectors.toSet());
        return files.stream()
                .filter(file -> !backups.contains(file))
                .map(file -> String.valueOf(file.getFileName()))
                .map(name -> name.substring(0, name.length() - SUFFIX.length()))
                .sorted()
                .toList();
    }
}
