package io.jarnetes.launcher.cli;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.launcher.install.Installation;
import io.jarnetes.launcher.install.Scripts;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.os.Folders;
import io.jarnetes.os.Platform;
import io.jarnetes.os.UserShell;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** {@code jarnetes launchers}. */
public final class LaunchersCommand extends OwnCommand {

    private static final String USAGE =
            """
            Usage: jarnetes launchers DIR

            Copies this jar into DIR, and writes scripts there that run it with this Java: jarnetes,
            and one under the name of each of upstream's programs. Run it again for a new jar.
            """;

    private static final int DIGEST_BYTES = 8;
    private static final int MARK_WITHIN_BYTES = 100;

    private final String classPath;
    private final UserShell shell;

    public LaunchersCommand() {
        this(System.getProperty("java.class.path"), Platform.current().scriptShell());
    }

    public LaunchersCommand(String classPath, UserShell shell) {
        super("launchers", USAGE);
        this.classPath = classPath;
        this.shell = shell;
    }

    @Override
    protected int run(Invocation invocation, List<String> words) throws NoSuchAlgorithmException {
        if (words.size() != 1 || words.getFirst().isEmpty()) {
            throw new UserException("`launchers` needs one folder: `jarnetes launchers DIR`");
        }
        if (!new File(classPath).isFile()) {
            throw new UserException("this process doesn't run from a jar: use java -jar");
        }
        Path dir = Path.of(words.getFirst()).toAbsolutePath().normalize();
        try {
            byte[] bytes = Files.readAllBytes(Path.of(classPath));
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(bytes);
            String version = HexFormat.of().formatHex(digest, 0, DIGEST_BYTES);
            Installation installation = new Installation(dir.resolve(Installation.LIB, version));
            Scripts scripts = new Scripts(installation, Path.of(System.getProperty("java.home")));
            install(installation, scripts, bytes);
            invocation
                    .out()
                    .println("installed in " + dir + ": " + String.join(" ", scripts.programs()));
            if (!installation.isOnPath()) {
                invocation.out().println("add that folder to PATH to call them by name");
            }
            return 0;
        } catch (IOException e) {
            throw new UserException("can't install in " + dir + ": " + Sentence.of(e), e);
        }
    }

    private void install(Installation installation, Scripts scripts, byte[] bytes)
            throws IOException {
        for (String program : scripts.programs()) {
            refuseForeign(launcher(installation, program));
        }
        Files.createDirectories(installation.home());
        if (!Files.exists(installation.jar())
                || Files.mismatch(Path.of(classPath), installation.jar()) != -1) {
            Files.deleteIfExists(installation.cache());
            write(installation.jar(), bytes, false);
        }
        for (String program : scripts.programs()) {
            byte[] text = scripts.text(program, shell).getBytes(StandardCharsets.UTF_8);
            write(launcher(installation, program), text, true);
        }
        removeOtherVersions(installation);
    }

    private Path launcher(Installation installation, String program) {
        return installation.folder().resolve(program + Scripts.extension(shell));
    }

    /** It might be upstream's own program. */
    private static void refuseForeign(Path file) throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        try (InputStream in = Files.newInputStream(file)) {
            String head = new String(in.readNBytes(MARK_WITHIN_BYTES), StandardCharsets.ISO_8859_1);
            if (!head.contains(Scripts.MARK)) {
                throw new UserException(
                        file
                                + " exists, and this command didn't write it: remove it, or choose another folder");
            }
        }
    }

    /** The old file may be running, so it is replaced instead of changed. */
    private static void write(Path file, byte[] bytes, boolean executable) throws IOException {
        Path part = Path.of(file + "." + ProcessHandle.current().pid() + ".part");
        try {
            Files.write(part, bytes);
            if (executable && !part.toFile().setExecutable(true, false)) {
                throw new IOException(file + " can't be made executable");
            }
            Platform.current().rename(part, file);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private static void removeOtherVersions(Installation installation) throws IOException {
        try (Stream<Path> homes = Files.list(installation.folder().resolve(Installation.LIB))) {
            for (Path home : homes.toList()) {
                Installation other = new Installation(home);
                try {
                    if (!other.equals(installation) && Files.exists(other.jar())) {
                        // If the jar is in use, everything stays.
                        Files.delete(other.jar());
                        Folders.delete(home);
                    }
                } catch (IOException e) {
                    // Windows keeps files that are in use. The next installation tries again.
                }
            }
        }
    }
}
