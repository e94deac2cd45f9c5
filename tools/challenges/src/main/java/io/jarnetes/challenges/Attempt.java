package io.jarnetes.challenges;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.jarnetes.challenges.files.ChallengeFiles;
import io.jarnetes.challenges.files.CurrentChallenge;
import io.jarnetes.challenges.format.Page;
import io.jarnetes.challenges.format.Text;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.DirectoryLock;
import io.jarnetes.cluster.directory.PrivateFile;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.up.ReadyText;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A student's progress with one challenge in one data directory. It outlasts resets, and the
 * challenge's replacement by another. Each step is a file with its time, and is never taken back,
 * so commands and the console can record steps at the same time without a lock.
 */
public final class Attempt {

    private static final String CURRENT = "current.txt";
    private static final String ABOUT = "about.properties";
    private static final String FIRST_STARTED = "first-started";
    private static final String SOLVED = "solved";
    private static final String SOLUTION = "solution-seen";
    private static final String HINT = "hint-";
    private static final String LATER_HINT = "later-hint-";
    private static final int MAX_STEP_BYTES = 32;

    private final Path dir;
    private final Path steps;
    private final Properties about = new Properties();

    private Attempt(Path dir, String key) {
        this.dir = dir;
        this.steps = ChallengeFiles.progress(dir).resolve(key);
    }

    /**
     * Makes a challenge the directory's current one.
     *
     * @param source a teacher's folder; empty for a built-in challenge
     */
    public static void begin(Path dir, Summary summary, String source) throws IOException {
        String key = key(dir, summary, source);
        Attempt attempt = new Attempt(dir, key);
        if (!attempt.load()) {
            attempt.about.clear();
        }
        attempt.about.putAll(
                Map.of(
                        "name", summary.name(),
                        "topic", summary.topic(),
                        "level", String.valueOf(summary.level()),
                        "title", summary.title().english(),
                        "title.zh-TW", summary.title().chinese(),
                        "source", source));
        Files.createDirectories(attempt.steps);
        attempt.recordStart(false);
        PrivateFile.writeDurably(ChallengeFiles.progress(dir).resolve(CURRENT), key);
    }

    /** Challenges that merely have the same name don't share their progress. */
    private static String key(Path dir, Summary summary, String source) {
        if (source.isEmpty()) {
            return "built-in-" + summary.name();
        }
        return all(dir).stream()
                .filter(old -> !old.source().isEmpty() && old.name().equals(summary.name()))
                .filter(old -> old.source().equals(source) || old.summary().equals(summary))
                .map(old -> String.valueOf(old.steps.getFileName()))
                .findFirst()
                .orElseGet(() -> "folder-" + UUID.randomUUID());
    }

    /** Empty if the directory holds no challenge. */
    public static Optional<Attempt> current(Path dir) {
        try {
            String key = Files.readString(ChallengeFiles.progress(dir).resolve(CURRENT));
            return all(dir).stream().filter(each -> each.steps.endsWith(key)).findFirst();
        } catch (IOException | InvalidPathException e) {
            return Optional.empty();
        }
    }

    /** Includes the challenges that the directory has held before. */
    public static List<Attempt> all(Path dir) {
        String[] keys = ChallengeFiles.progress(dir).toFile().list();
        return keys == null || !ChallengeFiles.isChallenge(dir)
                ? List.of()
                : Stream.of(keys).map(key -> new Attempt(dir, key)).filter(Attempt::load).toList();
    }

    /** One damaged record mustn't keep a student from the other challenges. */
    private boolean load() {
        try {
            about.load(new StringReader(Files.readString(steps.resolve(ABOUT))));
            return get("level").matches("[0-9]") && time(get("started")).isPresent();
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }

    private String get(String key) {
        return about.getProperty(key, "");
    }

    public Path dir() {
        return dir;
    }

    public String name() {
        return get("name");
    }

    public Summary summary() {
        Text title = new Text(get("title"), get("title.zh-TW"));
        return new Summary(name(), get("topic"), Integer.parseInt(get("level")), title);
    }

    /** The teacher's folder; empty for a built-in challenge. */
    public String source() {
        return get("source");
    }

    /** The argument by which {@code start} finds the challenge's files. */
    public String nameOrFolder() {
        return source().isEmpty() ? name() : source();
    }

    /**
     * The command that connects a shell. For the current challenge, that shell also follows to the
     * next ones.
     */
    public String connectLine(CommandName name) {
        Path folder =
                CurrentChallenge.at(dir)
                        .map(CurrentChallenge::root)
                        .filter(root -> Files.exists(DataDirectory.envFile(root)))
                        .orElse(dir);
        return ReadyText.setVariables(folder, ShellSyntax.current(), name);
    }

    /** The next built-in challenge that hasn't been solved here; none after a teacher's. */
    public Optional<String> next() {
        if (!source().isEmpty()) {
            return Optional.empty();
        }
        List<String> names = new ArrayList<>(Catalog.names());
        Collections.rotate(names, -names.indexOf(name()) - 1);
        return names.stream()
                .filter(name ->
                        Stream.concat(all(dir).stream(), all(dir.resolveSibling(name)).stream())
                                .filter(each -> each.nameOrFolder().equals(name))
                                .noneMatch(Attempt::isSolved))
                .findFirst();
    }

    /** The time of the last {@code start} or {@code reset}. */
    public Instant started() {
        return time(get("started")).orElseThrow();
    }

    /**
     * The time of the first start. Older versions recorded only the last start, which then counts.
     */
    public Instant firstStarted() {
        return time(get(FIRST_STARTED)).orElse(started());
    }

    /** When all goals were first met. */
    public Optional<Instant> solvedAt() {
        Path file = steps.resolve(SOLVED);
        try (InputStream in = Files.newInputStream(file)) {
            // Older versions left the file empty.
            Instant written = Files.getLastModifiedTime(file).toInstant();
            return time(new String(in.readNBytes(MAX_STEP_BYTES), US_ASCII))
                    .or(() -> Optional.of(written));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<Instant> time(String millis) {
        return millis.matches("[0-9]{1,18}")
                ? Optional.of(Instant.ofEpochMilli(Long.parseLong(millis)))
                : Optional.empty();
    }

    /** Whether it was started with {@code --ephemeral-ports}. */
    public boolean isEphemeral() {
        return Boolean.parseBoolean(get("ephemeral"));
    }

    /**
     * Whether the directory has neither the path nor the identity that it had at the last start.
     */
    public boolean isCopy() {
        try {
            return !get("path").equals(dir.toRealPath().toString())
                    && !get("identity").equals(identity());
        } catch (IOException e) {
            return true;
        }
    }

    /** Survives a move within one disk. Windows has no file keys. */
    private String identity() throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(dir, BasicFileAttributes.class);
        return Objects.toString(attributes.fileKey(), attributes.creationTime().toString());
    }

    public void recordStart(boolean ephemeral) throws IOException {
        String now = String.valueOf(System.currentTimeMillis());
        about.putIfAbsent(FIRST_STARTED, about.getProperty("started", now));
        about.setProperty("started", now);
        about.setProperty("ephemeral", String.valueOf(ephemeral));
        about.setProperty("path", dir.toRealPath().toString());
        about.setProperty("identity", identity());
        StringWriter text = new StringWriter();
        about.store(text, null);
        PrivateFile.writeDurably(steps.resolve(ABOUT), text.toString());
    }

    public boolean runs() {
        return current(dir).filter(now -> now.steps.equals(steps)).isPresent()
                && DirectoryLock.isHeld(dir);
    }

    /** Reading a hint after a success isn't help, and doesn't count here. */
    public int hintsUsed() {
        return highest(HINT);
    }

    public int hintsShown() {
        return Math.max(hintsUsed(), highest(LATER_HINT));
    }

    private int highest(String prefix) {
        return IntStream.rangeClosed(1, Page.HINTS).filter(i -> has(prefix + i)).max().orElse(0);
    }

    public void recordHints(int count) {
        add((isSolved() ? LATER_HINT : HINT) + Math.min(count, Page.HINTS));
    }

    public boolean isSolved() {
        return has(SOLVED);
    }

    public void recordSolved() {
        add(SOLVED);
    }

    public boolean sawSolution() {
        return has(SOLUTION);
    }

    public void recordSolutionSeen() {
        add(SOLUTION);
    }

    private boolean has(String step) {
        return Files.exists(steps.resolve(step));
    }

    private void add(String step) {
        try {
            if (!has(step)) {
                Files.writeString(steps.resolve(step), String.valueOf(System.currentTimeMillis()));
            }
        } catch (IOException e) {
            throw UserException.because("the progress can't be recorded", e);
        }
    }
}
