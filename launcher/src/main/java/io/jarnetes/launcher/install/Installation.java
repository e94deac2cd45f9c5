package io.jarnetes.launcher.install;

import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.os.Folders;
import io.jarnetes.os.Platform;
import io.jarnetes.os.UserShell;
import io.jarnetes.text.Digests;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The files that launchers run.
 *
 * @param home {@code DIR/jarnetes-lib/DIGEST}, where DIR has the launchers
 */
public record Installation(Path home) {

    /** The system property by which a launcher says that it has started this process. */
    public static final String PROPERTY = "jarnetes.installed";

    static final String LIB = "jarnetes-lib";

    private static final int DIGEST_BYTES = 8;
    private static final int MARK_WITHIN_BYTES = 100;

    /** Copies a jar into a folder, writes launchers for this Java, and says so. */
    public static Installation create(Path jar, Path dir, UserShell shell, PrintStream out)
            throws IOException {
        if (dir.toString().contains(File.pathSeparator)) {
            throw new UserException(
                    "%s has a \"%s\", which neither Java nor the PATH allows: choose another folder"
                            .formatted(dir, File.pathSeparator));
        }
        for (String program : Scripts.PROGRAMS) {
            refuseForeign(Scripts.file(dir, program, shell));
        }
        byte[] bytes = Files.readAllBytes(jar);
        byte[] digest = Digests.sha256().digest(bytes);
        Path home = dir.resolve(LIB, HexFormat.of().formatHex(digest, 0, DIGEST_BYTES));
        Files.createDirectories(home);
        Installation installation = new Installation(home);
        Scripts.replace(installation.jar(), bytes, false);
        new Scripts(Path.of(System.getProperty("java.home")), out).write(installation, shell);
        installation.removeOtherVersions();
        return installation;
    }

    /** The file might be upstream's own program. */
    private static void refuseForeign(Path file) throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        try (InputStream in = Files.newInputStream(file)) {
            String head = new String(in.readNBytes(MARK_WITHIN_BYTES), StandardCharsets.ISO_8859_1);
            if (!head.contains(Scripts.MARK)) {
                throw new UserException(
                        file
                                + " exists, and this command didn't write it: move it aside, or choose another folder");
            }
        }
    }

    private void removeOtherVersions() throws IOException {
        try (Stream<Path> homes = Files.list(folder().resolve(LIB))) {
            for (Path each : homes.toList()) {
                Installation other = new Installation(each);
                try {
                    if (!other.equals(this) && Files.exists(other.jar())) {
                        // If the jar is in use, everything stays.
                        Files.delete(other.jar());
                        Folders.delete(each);
                    }
                } catch (IOException e) {
                    // Windows keeps files that are in use. The next installation tries again.
                }
            }
        }
    }

    /** The installation whose jar this process runs. */
    public static Installation current() {
        Path jar = Path.of(System.getProperty("java.class.path")).toAbsolutePath();
        return new Installation(jar.resolve("..").normalize());
    }

    Path folder() {
        return home.resolve("../..").normalize();
    }

    Path jar() {
        return home.resolve("jarnetes.jar");
    }

    /** The environment, with the name by which the user can call {@code jarnetes}. */
    public Map<String, String> named(Map<String, String> env) {
        Path launcher = Scripts.file(folder(), "jarnetes", Platform.current().scriptShell());
        Map<String, String> named = new HashMap<>(env);
        named.put(
                CommandName.VARIABLE,
                isOnPath() ? "jarnetes" : ShellSyntax.current().run(launcher));
        return named;
    }

    public boolean isOnPath() {
        String path = System.getenv("PATH");
        return path != null && Stream.of(path.split(File.pathSeparator)).anyMatch(this::isFolder);
    }

    private boolean isFolder(String entry) {
        try {
            return Files.isSameFile(Path.of(entry), folder());
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }
}
