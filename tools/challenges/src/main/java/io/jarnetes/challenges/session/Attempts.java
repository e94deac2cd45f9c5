package io.jarnetes.challenges.session;

import io.jarnetes.challenges.Attempt;
import io.jarnetes.challenges.Catalog;
import io.jarnetes.challenges.files.ChallengeFiles;
import io.jarnetes.challenges.files.CurrentChallenge;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.text.UserException;
import java.io.File;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the challenges that were started. There is no index: their directories are the record. */
public final class Attempts {

    private static final String ROOT = "jarnetes-challenges";
    private static final String ROOT_VARIABLE = "JARNETES_CHALLENGES_DIR";

    private final @Nullable Path given;
    private final @Nullable Path connected;
    private final Path root;
    private final Path here;
    private final List<Path> searched;
    private final boolean follows;

    /**
     * @param given the value of {@code --data-dir}, which rules out all other directories
     * @param here the current folder
     */
    public Attempts(@Nullable Path given, Map<String, String> env, Path here) {
        this.given = given;
        this.here = here;
        // A teacher's folder is handed to others, so it gets no data.
        Path workplace = Original.isFolder(here.toString()) ? here.resolve("..").normalize() : here;
        String named = env.getOrDefault(DataDirectory.VARIABLE, "");
        // Without the variable, this is the current folder, which may be a challenge's too.
        Path dir =
                named.isEmpty()
                        ? workplace
                        : here.resolve(CurrentChallenge.resolved(named)).normalize();
        Path held = ChallengeFiles.isChallenge(dir) ? dir : null;
        String chosen = env.getOrDefault(ROOT_VARIABLE, "");
        Path variable = here.resolve(named).normalize();
        if (chosen.isEmpty()) {
            this.root =
                    Optional.ofNullable(variable.getParent())
                            .filter(above -> new CurrentChallenge(above).link().equals(variable))
                            .or(() -> rootAbove(held))
                            .or(() -> rootAbove(workplace))
                            .orElse(workplace.resolve(ROOT));
            this.searched = List.of(root, workplace.resolve(ROOT));
            this.connected = held;
        } else {
            this.root = here.resolve(chosen).normalize();
            this.searched = List.of(root);
            // A loop over students' folders mustn't report or reset the teacher's own work.
            this.connected = rootAbove(held).isEmpty() || dir.startsWith(root) ? held : null;
        }
        this.follows = variable.equals(shared().link());
    }

    CurrentChallenge shared() {
        return new CurrentChallenge(root);
    }

    /** Whether starting the challenge in this directory also moves the shell to it. */
    boolean followsTo(Path dir) {
        return follows && root.equals(dir.getParent());
    }

    /** The challenge whose data directory contains the shell's current folder. */
    Optional<Attempt> aroundHere() {
        return nearby().filter(here::startsWith).findFirst().flatMap(Attempt::current);
    }

    private static Optional<Path> rootAbove(@Nullable Path dir) {
        for (Path above = dir; above != null; above = above.getParent()) {
            if (above.endsWith(ROOT)) {
                return Optional.of(above);
            }
        }
        return Optional.empty();
    }

    private Stream<Path> nearby() {
        Stream<Path> usual = searched.stream().distinct().flatMap(Attempts::children);
        return Stream.concat(Stream.ofNullable(connected), usual).distinct();
    }

    private static Stream<Path> children(Path folder) {
        File[] files = folder.toFile().listFiles();
        Path link = new CurrentChallenge(folder).link();
        return Stream.ofNullable(files)
                .flatMap(Stream::of)
                .map(File::toPath)
                .filter(dir -> !dir.equals(link))
                .sorted();
    }

    private Stream<Path> dirs() {
        return given == null ? nearby() : Stream.of(given);
    }

    /** Includes the challenges that others have replaced; the latest comes last. */
    List<Attempt> all() {
        return dirs().flatMap(dir -> Attempt.all(dir).stream())
                .sorted(Comparator.comparing(Attempt::started))
                .toList();
    }

    /** The challenges that run in other directories than this one. */
    List<Attempt> runningBeside(Path dir) {
        return nearby().filter(other -> !other.equals(dir))
                .flatMap(other -> Attempt.current(other).stream())
                .filter(Attempt::runs)
                .toList();
    }

    /**
     * The running challenge that the shell is connected to, or else the one last started.
     *
     * @param word a name or a teacher's folder; empty for any
     */
    Optional<Attempt> find(String word) {
        String path = here.resolve(word).normalize().toString();
        List<Attempt> found =
                current()
                        .filter(each ->
                                word.isEmpty()
                                        || each.name().equals(word)
                                        || each.source().equals(path))
                        .toList();
        return found.stream()
                .filter(each -> each.dir().equals(connected) && each.runs())
                .findFirst()
                .or(() -> found.stream().max(Comparator.comparing(Attempt::started)));
    }

    Attempt require(String word) {
        return find(word).orElseThrow(() -> new UserException(whyNotFound(word)));
    }

    private Stream<Attempt> current() {
        return dirs().flatMap(dir -> Attempt.current(dir).stream());
    }

    /**
     * The other challenges that a command without a name could mean.
     *
     * @param withStopped whether to count those that the student may just have stopped
     */
    List<Attempt> alternativesTo(Attempt found, boolean withStopped) {
        List<Attempt> others = current().filter(each -> !each.dir().equals(found.dir())).toList();
        if (found.dir().equals(connected)) {
            return others.stream()
                    .filter(each -> each.started().isAfter(found.started()))
                    .filter(each -> withStopped || each.runs())
                    .toList();
        }
        return others.stream()
                .filter(each ->
                        each.runs()
                                || (withStopped && (each.dir().equals(connected) || !found.runs())))
                .toList();
    }

    /** Whether the user has chosen this directory, by its flag or by connecting the shell. */
    boolean isChosen(Path dir) {
        return given != null || dir.equals(connected);
    }

    private String whyNotFound(String word) {
        if (given != null) {
            return Attempt.current(given)
                    .map(held ->
                            "%s holds the challenge %s, not %s".formatted(given, held.name(), word))
                    .orElse(given + " holds no challenge");
        }
        if (word.isEmpty()) {
            return "no challenge has been started in %s; choose one from `jarnetes challenge list`, or name its --data-dir"
                    .formatted(root);
        }
        return "%s hasn't been started in %s; start it with `jarnetes challenge start %s`, or name its --data-dir"
                .formatted(Catalog.resolve(word).name(), root, ShellSyntax.current().quoted(word));
    }

    /** A warning if {@code --data-dir} holds no challenge, because it may be misspelt. */
    public Optional<String> emptyDirWarning() {
        return given != null && all().isEmpty() ? Optional.of(whyNotFound("")) : Optional.empty();
    }

    boolean hasGivenDir() {
        return given != null;
    }

    /** The directory for a challenge that hasn't been started. */
    Path newDir(String name) {
        return given == null ? root.resolve(name) : given;
    }

    /** The words by which a later command in this shell finds the attempt. */
    List<String> naming(Attempt attempt) {
        return attempt.dir().equals(root.resolve(attempt.name()))
                ? List.of(attempt.name())
                : List.of("--data-dir", attempt.dir().toString());
    }
}
