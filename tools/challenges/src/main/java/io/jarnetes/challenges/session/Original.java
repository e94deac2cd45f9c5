package io.jarnetes.challenges.session;

import io.jarnetes.challenges.Attempt;
import io.jarnetes.challenges.Catalog;
import io.jarnetes.challenges.files.ChallengeFiles;
import io.jarnetes.challenges.format.Folder;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.text.UserException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A challenge's files, and where they come from.
 *
 * @param path the teacher's folder, absolute; empty for a built-in challenge
 */
record Original(Folder folder, String path) {

    /** The name of a built-in challenge wins over a folder of that name. */
    static Original named(String word) {
        return new Original(Catalog.resolve(word), pathOf(word));
    }

    static String pathOf(String word) {
        return Catalog.names().contains(word)
                ? ""
                : Path.of(word).toAbsolutePath().normalize().toString();
    }

    /** The copy that the attempt's cluster was built from. */
    static Original stored(Attempt attempt) {
        return new Original(
                Folder.unzip(ChallengeFiles.definition(attempt.dir())), attempt.source());
    }

    /** The original as it is now, or the stored copy if the original is gone. */
    static Original latest(Attempt attempt) {
        String word = attempt.nameOrFolder();
        boolean exists =
                attempt.source().isEmpty() ? Catalog.names().contains(word) : isFolder(word);
        return exists ? named(word) : stored(attempt);
    }

    static boolean isFolder(String word) {
        return new File(word, Folder.DEFINITION).exists();
    }

    boolean isBuiltIn() {
        return path.isEmpty();
    }

    /** A reset would delete a teacher's folder inside the data directory. */
    void requireOutside(Path dir) {
        if (!isBuiltIn() && contains(dir, Path.of(path))) {
            throw new UserException(
                    "%s is inside the data directory %s; choose another --data-dir"
                            .formatted(path, dir));
        }
    }

    /** A data directory inside a teacher's folder would be handed out with it. */
    void requireNotAround(Path dir) {
        if (!isBuiltIn() && contains(Path.of(path), dir)) {
            throw new UserException(
                    "%s is inside the challenge's folder; choose another --data-dir"
                            .formatted(dir));
        }
    }

    private static boolean contains(Path outer, Path inner) {
        try {
            return inner.startsWith(outer) || inner.toRealPath().startsWith(outer.toRealPath());
        } catch (IOException e) {
            // One of the two doesn't exist.
            return false;
        }
    }

    /** Whether the teacher's folder has changed since the attempt's cluster was built. */
    boolean differsFrom(Attempt attempt) {
        try {
            return !isBuiltIn()
                    && isFolder(path)
                    && !stored(attempt).folder().sameFiles(named(path).folder());
        } catch (UserException e) {
            // A file can no longer be read, which mustn't keep the student from continuing.
            return true;
        }
    }

    /** Refuses a directory that holds another challenge. A folder may have moved, or changed. */
    void requireHeldBy(Path dir) {
        Attempt held = Attempt.current(dir).orElse(null);
        if (held != null
                && held.name().equals(folder.name())
                && (held.source().equals(path) || stored(held).folder().sameFiles(folder))) {
            return;
        }
        ShellSyntax syntax = ShellSyntax.current();
        throw new UserException(
                "%s holds another challenge%s; choose another --data-dir, or delete that cluster and its files with `jarnetes challenge reset %s --data-dir %s`"
                        .formatted(
                                dir,
                                held == null ? "" : ", " + held.nameOrFolder(),
                                syntax.quoted(isBuiltIn() ? folder.name() : path),
                                syntax.quoted(dir)));
    }
}
