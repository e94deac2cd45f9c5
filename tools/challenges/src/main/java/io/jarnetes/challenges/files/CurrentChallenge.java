package io.jarnetes.challenges.files;

import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.PrivateFile;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.up.EnvFile;
import io.jarnetes.os.Platform;
import io.jarnetes.os.UserShell;
import io.jarnetes.text.Shell;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lets a shell follow a student from one challenge to the next. The folder of all challenges has a
 * link to the current one, and a {@code jarnetes.env} whose paths lead through that link. Only
 * etcd's endpoints aren't paths, and differ between challenges, so our programs look them up.
 *
 * @param root the folder that contains the challenges' data directories
 */
public record CurrentChallenge(Path root) {

    /** A copy of ETCDCTL_ENDPOINTS, which shows whether the user has changed that variable. */
    private static final String FIRST_ENDPOINTS = "JARNETES_FIRST_ENDPOINTS";

    /** A temporary variable with the root, for the line that sets the PATH. */
    private static final String ROOT = "JARNETES_ROOT";

    /** The launchers are outside the challenges, so that they stay on the PATH if a start fails. */
    private static final Path PROGRAMS = Path.of(".jarnetes-bin");

    /**
     * A moved or copied script would connect the shell to the old folder, so it refuses to run.
     * Only bash and zsh can check this.
     */
    private static final String REFUSE_COPY =
            """
            case ${BASH_SOURCE:-$0} in *jarnetes.env)
              [ "${BASH_SOURCE:-$0}" -ef %s ] ||
                { echo 'This file was written for another folder. Run "jarnetes challenge start" first.' >&2; return 1; }
            esac
            """;

    private static final Pattern THROUGH_LINK =
            Pattern.compile(
                    "(?s)(?<flag>--[\\w-]+=|)(?<root>.*[/\\\\])"
                            + Pattern.quote(Manifests.LINK)
                            + "(?<rest>[/\\\\].*|)");

    /** Empty unless this data directory is the current one in its folder. */
    public static Optional<CurrentChallenge> at(Path dir) {
        return Optional.ofNullable(dir.getParent())
                .map(CurrentChallenge::new)
                .filter(current -> current.leadsTo(dir));
    }

    public Path link() {
        return root.resolve(Manifests.LINK);
    }

    /** The current challenge's data directory, by its own name. */
    public Optional<Path> dir() {
        File[] files = Files.exists(link()) ? root.toFile().listFiles() : null;
        return Stream.ofNullable(files)
                .flatMap(Stream::of)
                .map(File::toPath)
                .filter(dir -> leadsTo(dir) && ChallengeFiles.isChallenge(dir))
                .findFirst();
    }

    /** Compares the files, because Java can't read where one of Windows' junctions leads. */
    private boolean leadsTo(Path dir) {
        try {
            return !dir.equals(link()) && Files.isSameFile(link(), dir);
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Makes a data directory in the root the current one.
     *
     * @throws IOException also if the disk has no links
     */
    public void moveTo(Path dir, Launchers launchers) throws IOException {
        if (Remembered.existsIn(root)) {
            throw new IOException(root + " is the data directory of another cluster");
        }
        if (Files.exists(link()) && link().toRealPath().endsWith(Manifests.LINK)) {
            throw new IOException(link() + " is a copy instead of a link; move it away");
        }
        if (!leadsTo(dir)) {
            Platform.current().linkToSibling(link(), dir);
        }
        // The root, the jar or Java may have moved since the last start.
        launchers.write(root.resolve(PROGRAMS), ChallengeFiles.PROGRAMS);
    }

    /** Writes the root's {@code jarnetes.env}. Call it when the current challenge runs. */
    public void writeScript() throws IOException {
        Path file = DataDirectory.envFile(root);
        PrivateFile.write(
                file, REFUSE_COPY.formatted(Shell.quoted(file.toString())) + script(UserShell.SH));
    }

    /** The lines that make a shell follow the link. */
    public String script(UserShell shell) {
        Map<String, String> variables = new LinkedHashMap<>(EnvFile.withoutEndpoints(link()));
        variables.put(ROOT, root.toString());
        endpoints(link())
                .ifPresent(urls -> {
                    variables.put(EnvFile.ENDPOINTS, urls);
                    variables.put(FIRST_ENDPOINTS, urls);
                });
        ShellSyntax syntax = new ShellSyntax(shell);
        return syntax.unset(EnvFile.ENDPOINTS)
                + syntax.exports(variables)
                + ChallengePolicy.shellLines(shell, ROOT, PROGRAMS)
                + syntax.unset(ROOT);
    }

    /**
     * Replaces the link in a path, or in a flag with a path, by the challenge's own name. Commands
     * compare paths and record them, and must not take the link for another directory.
     */
    public static String resolved(String word) {
        Matcher path = THROUGH_LINK.matcher(word);
        try {
            return path.matches()
                    ? new CurrentChallenge(Path.of(path.group("root")))
                            .dir()
                            .map(dir -> path.group("flag") + dir + path.group("rest"))
                            .orElse(word)
                    : word;
        } catch (InvalidPathException e) {
            return word;
        }
    }

    /** Updates etcd's endpoints for a shell that follows the link, unless the user has set them. */
    public static Map<String, String> withEndpoints(Map<String, String> env) {
        String named = env.getOrDefault(DataDirectory.VARIABLE, "");
        String given = env.get(EnvFile.ENDPOINTS);
        if (!named.endsWith(Manifests.LINK)
                || (given != null && !given.equals(env.get(FIRST_ENDPOINTS)))) {
            return env;
        }
        Map<String, String> all = new HashMap<>(env);
        endpoints(Path.of(named))
                .ifPresent(urls -> {
                    all.put(EnvFile.ENDPOINTS, urls);
                    all.put(FIRST_ENDPOINTS, urls);
                });
        return all;
    }

    /**
     * Empty if the challenge is stopped. Outdated endpoints are harmless then, because no other
     * cluster accepts its certificates.
     */
    private static Optional<String> endpoints(Path dir) {
        try {
            String text = Files.readString(DataDirectory.envFile(dir));
            return Optional.ofNullable(EnvFile.variables(text, dir).get(EnvFile.ENDPOINTS));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
