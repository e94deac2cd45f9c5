package io.jarnetes.launcher.directory;

import io.jarnetes.base.output.Sentence;
import io.jarnetes.launcher.ComponentStatus;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.os.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;

/**
 * {@code jarnetes.status} of a data directory, by which a running control plane tells {@code
 * status} about its components. Each has a line, with tabs between the fields. There is no file as
 * long as no component has ended or was stopped.
 */
public final class StatusFile {

    private static final String FILE = "jarnetes.status";
    private static final int FIELDS = 5;

    private StatusFile() {}

    public static void write(Path dir, List<ComponentStatus> statuses) throws IOException {
        Path part = dir.resolve(FILE + ".part");
        Files.write(part, statuses.stream().map(StatusFile::line).toList());
        Platform.current().rename(part, dir.resolve(FILE));
    }

    private static String line(ComponentStatus status) {
        return String.join(
                "\t",
                status.name(),
                status.state().name(),
                String.valueOf(status.restarts()),
                status.restartAt() == null ? "" : status.restartAt().toString(),
                status.lastReason().replaceAll("\\R", " "));
    }

    /** Empty if there is no file. */
    public static List<ComponentStatus> read(Path dir) {
        Path file = dir.resolve(FILE);
        try {
            return Files.readAllLines(file).stream().map(StatusFile::parse).toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException
                | IllegalArgumentException
                | IndexOutOfBoundsException
                | DateTimeParseException e) {
            throw new UserException(file + " can't be read: " + Sentence.of(e), e);
        }
    }

    private static ComponentStatus parse(String line) {
        String[] fields = line.split("\t", FIELDS);
        return new ComponentStatus(
                fields[0],
                ComponentStatus.State.valueOf(fields[1]),
                Integer.parseInt(fields[2]),
                fields[4],
                fields[3].isEmpty() ? null : Instant.parse(fields[3]));
    }

    static void delete(Path dir) throws IOException {
        Files.deleteIfExists(dir.resolve(FILE));
    }
}
