package io.jarnetes.launcher.directory;

import java.nio.file.Files;
import java.nio.file.Path;

/** The folder in which a challenge's data directory keeps the challenge and its progress. */
public final class ChallengeFiles {

    private ChallengeFiles() {}

    public static Path folder(Path dataDir) {
        return dataDir.resolve("challenge");
    }

    /** The challenge's own folder. It is zipped, so that a student's grep finds no solution. */
    public static Path definition(Path dataDir) {
        return folder(dataDir).resolve("definition.zip");
    }

    public static boolean isChallenge(Path dataDir) {
        return Files.isRegularFile(definition(dataDir));
    }
}
