package io.jarnetes.launcher.directory;

import io.jarnetes.launcher.challenge.files.ChallengeFiles;
import io.jarnetes.launcher.manifests.ManifestReview;
import io.jarnetes.launcher.text.ShellSyntax;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Keeps causes and repairs out of the messages of a challenge's cluster. */
public final class Spoilers {

    private Spoilers() {}

    /** The end of an error message: the cure, or in a challenge the command for a hint. */
    public static String cureOrHint(Path dir, String cure) {
        return ChallengeFiles.isChallenge(dir) ? hint(dir) : cure;
    }

    /**
     * Filters warnings about manifests: a missing mount would point at a challenge's wrong flag.
     */
    public static List<String> removeFrom(Path dir, List<String> warnings) {
        return !warnings.isEmpty() && ChallengeFiles.isChallenge(dir)
                ? warnings.stream()
                        .filter(text -> !text.contains(ManifestReview.NOT_MOUNTED))
                        .toList()
                : warnings;
    }

    public static String hint(Path dir) {
        List<String> words = new ArrayList<>(List.of("challenge", "hint"));
        words.addAll(DataDirectory.naming(dir));
        return "if you are stuck, run `jarnetes " + ShellSyntax.current().line(words) + "`";
    }
}
