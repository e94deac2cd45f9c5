package io.jarnetes.cluster.directory;

import io.jarnetes.base.Load;
import io.jarnetes.cluster.network.ApiProbe;
import io.jarnetes.cluster.network.BindAddress;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.cluster.state.ProcessId;
import io.jarnetes.cluster.text.Hosts;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.text.pem.TlsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Records who has a {@link DirectoryLock}, because shared folders don't always pass locks on. The
 * file's lines are the {@link ProcessId}, the process's start time, the file's own change time, and
 * the directory. It outlasts a crash, so it counts only while that process lives or the cluster's
 * ports answer.
 */
public final class LockHolder {

    public static final String FILE = "jarnetes.holder";

    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(2);
    private static final Duration WRITE_LIMIT = Duration.ofSeconds(3);

    private LockHolder() {}

    static void write(Path dir) {
        String started = started(ProcessHandle.current()).orElse("");
        try {
            Path file = Files.writeString(dir.resolve(FILE), "");
            String id = ProcessId.current().text();
            Files.writeString(file, id + "\n" + started + "\n" + changed(file) + "\n" + dir);
        } catch (IOException e) {
            // Ignore the failure, so that `snapshot save` works on a full disk.
        }
    }

    static boolean runs(Path dir) {
        String[] lines;
        try {
            lines = Files.readString(dir.resolve(FILE)).split("\n", 4);
            if (lines.length < 4 || isCopy(dir, Path.of(lines[3]), Instant.parse(lines[2]))) {
                return false;
            }
        } catch (IOException | InvalidPathException | DateTimeParseException e) {
            return false;
        }
        ProcessId id = ProcessId.parse(lines[0]);
        Optional<ProcessHandle> process = id.handle();
        if (process.isEmpty() && !id.elsewhere()) {
            return false;
        }
        try {
            return process.flatMap(LockHolder::started).equals(Optional.of(lines[1]))
                    || anyPortAnswers(dir);
        } catch (UserException e) {
            // The recorded settings are damaged, which a start reports.
            return false;
        }
    }

    /** A copy has the certificates and ports of its original, which may be in another container. */
    private static boolean isCopy(Path dir, Path original, Instant written) throws IOException {
        return Files.exists(original)
                ? !Files.isSameFile(dir, original)
                : changed(dir.resolve(FILE)).isAfter(written.plus(WRITE_LIMIT));
    }

    /** Changes when the file is written again, or replaced by a copy. */
    static String mark(Path dir) throws IOException {
        return Files.notExists(dir.resolve(FILE)) ? "" : changed(dir.resolve(FILE)).toString();
    }

    /** A time that no copy of the file keeps. */
    private static Instant changed(Path file) throws IOException {
        boolean unix = file.getFileSystem().supportedFileAttributeViews().contains("unix");
        // On Windows, a file that replaces another one may inherit its earlier time of creation.
        FileTime own = (FileTime) Files.getAttribute(file, unix ? "unix:ctime" : "creationTime");
        return Collections.max(List.of(own, Files.getLastModifiedTime(file))).toInstant();
    }

    /** Empty for a zombie, which keeps its ID and start time, but has no command. */
    private static Optional<String> started(ProcessHandle process) {
        ProcessHandle.Info info = process.info();
        return info.command()
                .filter(command -> !command.isEmpty())
                .flatMap(_ -> info.startInstant())
                .map(Instant::toString);
    }

    /** Another cluster may have the ports by now, so only a certificate from our CAs counts. */
    private static boolean anyPortAnswers(Path dir) {
        Remembered remembered = Remembered.read(dir);
        ClusterSpec last = remembered.lastStart();
        PkiDirectory pki = DataDirectory.pki(dir);
        Duration limit = Load.stretch(ANSWER_LIMIT);
        String apiserver = url(last.apiserverBindAddress(), last.apiserverPort());
        return answers(() -> ApiProbe.administrator(apiserver, pki, limit))
                || remembered.slots().stream()
                        .filter(MemberSlot::isMember)
                        .map(MemberSlot::clientPort)
                        .map(port -> url(last.bindAddress(), port))
                        .anyMatch(url -> answers(() -> ApiProbe.member(url, pki, limit)));
    }

    private static String url(String bindAddress, int port) {
        return Hosts.url("https", BindAddress.of(bindAddress).local(), port);
    }

    private static boolean answers(Supplier<ApiProbe> server) {
        try (ApiProbe probe = server.get()) {
            return probe.answers();
        } catch (UserException | TlsException | IllegalStateException e) {
            // The certificates are missing or damaged, which a start repairs or reports.
            return false;
        }
    }

    /** Empty if the record couldn't be written. */
    static Optional<ProcessId> process(Path dir) {
        try {
            return Files.readString(dir.resolve(FILE)).lines().findFirst().map(ProcessId::parse);
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
