package io.jarnetes.base.log;

import io.jarnetes.os.Platform;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Clock;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/**
 * The renamed files of a {@link RotatedFile}. They are recognised and dated by their names alone,
 * so other files in the folder are never touched, and copying a backup doesn't make it younger.
 */
final class Backups implements AutoCloseable {

    private static final String PACKED = ".gz";

    private final Path folder;
    private final String prefix;
    private final String extension;
    private final RotatedFile.Limits limits;
    private final Clock clock;
    private final DateTimeFormatter format;
    private Instant newest = Instant.EPOCH;

    /** One waiting round is enough, because each round looks at all files. */
    private final ExecutorService worker =
            new ThreadPoolExecutor(
                    0,
                    1,
                    1,
                    TimeUnit.SECONDS,
                    new ArrayBlockingQueue<>(1),
                    Thread.ofPlatform().name("log-backups").daemon().factory(),
                    new ThreadPoolExecutor.DiscardPolicy());

    /**
     * @param log an absolute path
     */
    Backups(Path log, RotatedFile.Limits limits, Clock clock) {
        String name = String.valueOf(log.getFileName());
        int dot = name.contains(".") ? name.lastIndexOf('.') : name.length();
        this.folder = Objects.requireNonNullElse(log.getParent(), log);
        this.prefix = name.substring(0, dot) + "-";
        this.extension = name.substring(dot);
        this.limits = limits;
        this.clock = clock;
        this.format =
                DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH-mm-ss.SSS", Locale.ROOT)
                        .withResolverStyle(ResolverStyle.STRICT)
                        .withZone(clock.getZone());
    }

    /** A free name that sorts after the earlier ones, even within one millisecond. */
    Path nextName() {
        Instant now = clock.instant();
        do {
            Instant next = newest.plusMillis(1);
            newest = now.isAfter(next) ? now : next;
        } while (Files.exists(plain(newest)) || Files.exists(packed(newest)));
        return plain(newest);
    }

    private Path plain(Instant time) {
        return folder.resolve(prefix + format.format(time) + extension);
    }

    private Path packed(Instant time) {
        return folder.resolve(prefix + format.format(time) + extension + PACKED);
    }

    /**
     * Creates a file and its folder, unless they exist. It gets the permissions and owners of the
     * model, so that a log shipper can still read it. Without a model it is private, because
     * requests in an audit log may contain secrets.
     */
    void create(Path file, Path model) throws IOException {
        if (Files.exists(file)) {
            return;
        }
        Files.createDirectories(folder);
        // Unlike Files.createFile, this follows a symbolic link whose target is missing.
        Platform.current()
                .openPrivate(file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE))
                .close();

        PosixFileAttributeView view =
                Files.getFileAttributeView(file, PosixFileAttributeView.class);
        if (view == null) {
            return;
        }
        try {
            PosixFileAttributes before = Files.readAttributes(model, PosixFileAttributes.class);
            view.setGroup(before.group());
            view.setPermissions(before.permissions());
            view.setOwner(before.owner());
        } catch (IOException e) {
            // The model is gone, or we may not give files away: the file stays ours.
        }
    }

    /** Begins to delete the surplus backups and to compress the others, while writes go on. */
    void tidy() {
        boolean needed = limits.maxBackups() > 0 || !limits.maxAge().isZero() || limits.compress();
        if (needed && limits.maxBytes() > 0) {
            worker.execute(this::tidyNow);
        }
    }

    private void tidyNow() {
        List<Instant> times = newestFirst();
        Instant oldest = clock.instant().minus(limits.maxAge());
        for (int i = 0; i < times.size(); i++) {
            Instant time = times.get(i);
            boolean tooMany = limits.maxBackups() > 0 && i >= limits.maxBackups();
            boolean tooOld = !limits.maxAge().isZero() && time.isBefore(oldest);
            if (tooMany || tooOld) {
                // What can't be deleted now is tried again after the next rotation.
                plain(time).toFile().delete();
                packed(time).toFile().delete();
            } else if (limits.compress() && Files.exists(plain(time))) {
                compress(plain(time), packed(time));
            }
        }
    }

    /** The oldest first. */
    List<Path> plainFiles() {
        return newestFirst().reversed().stream().map(this::plain).filter(Files::exists).toList();
    }

    /** A backup counts once, even if a crash has left it beside a part of its compressed form. */
    private List<Instant> newestFirst() {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> !Files.isDirectory(file))
                    .flatMap(file -> timeOf(String.valueOf(file.getFileName())).stream())
                    .distinct()
                    .sorted(Comparator.reverseOrder())
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            // The folder has been deleted.
            return List.of();
        }
    }

    private Optional<Instant> timeOf(String name) {
        String end = name.endsWith(extension + PACKED) ? extension + PACKED : extension;
        int timeEnd = name.length() - end.length();
        if (!name.startsWith(prefix) || !name.endsWith(end) || timeEnd < prefix.length()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    format.parse(name.substring(prefix.length(), timeEnd), Instant::from));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private void compress(Path plain, Path packed) {
        try {
            create(packed, plain);
            try (OutputStream file = new FileOutputStream(packed.toFile());
                    OutputStream gzip = new GZIPOutputStream(file)) {
                Files.copy(plain, gzip);
            }
            Files.deleteIfExists(plain);
        } catch (IOException e) {
            // As on a full disk. The backup stays as it is until the next rotation.
            packed.toFile().delete();
        }
    }

    @Override
    public void close() {
        worker.close();
    }
}
