import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Asks git which commit is being built. */
final class Commit {

    private Commit() {}

    /**
     * The start of the commit's hash, followed by {@code -dirty} if tracked files have changed.
     * Empty without git, or if the folder isn't a checkout.
     */
    static Optional<String> of(Path top) throws InterruptedException {
        // Git would go on to the parent folders, and might find another project there.
        if (!Files.exists(top.resolve(".git"))) {
            return Optional.empty();
        }
        try {
            Process git =
                    new ProcessBuilder("git describe --always --dirty --abbrev=12 --exclude=*".split(" "))
                            .directory(top.toFile())
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start();
            String name = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return git.waitFor() == 0 ? Optional.of(name.strip()) : Optional.empty();
        } catch (IOException e) {
            // Git isn't installed.
            return Optional.empty();
        }
    }
}
