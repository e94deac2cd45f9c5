package io.jarnetes.challenges.goals;

import io.jarnetes.challenges.files.ChallengeFiles;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.PrivateFile;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.Digests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * The arguments and files with which a component was last started. It tells a file that was only
 * corrected from one that is in effect. Without a record, all files count as being in effect.
 */
public final class Launch {

    private static final String KUBECONFIG = "--kubeconfig=";

    /** The flags whose files are read only at a start. Certificates are read when they change. */
    private static final String READ_ONCE =
            "--(kubeconfig|config|(audit-policy|admission-control-config|token-auth)-file)=.+";

    private static final long MAX_FILE_BYTES = 1 << 20;

    private final ObjectNode saved;

    private Launch(ObjectNode saved) {
        this.saved = saved;
    }

    /** Call this just before the component starts. */
    public static void record(Path dir, CommandLines.Line line) {
        ObjectNode saved = Json.of("time", Instant.now().toString(), "args", digest(line.args()));
        for (String arg : line.args()) {
            if (arg.matches(READ_ONCE)) {
                Trees.child(saved, "files").put(arg, digestOfFile(arg));
            }
        }
        Path file = file(dir, line.component());
        try {
            Files.createDirectories(file.resolveSibling(""));
            PrivateFile.write(file, Json.bytes(saved));
        } catch (IOException e) {
            throw UserException.because(file + " can't be written", e);
        }
    }

    static Launch last(Path dir, String component) {
        try {
            return new Launch(Json.parse(Files.readAllBytes(file(dir, component))));
        } catch (IOException | IllegalArgumentException e) {
            return new Launch(Trees.object());
        }
    }

    private static Path file(Path dir, String component) {
        return ChallengeFiles.folder(dir).resolve("runs").resolve(component);
    }

    Instant time() {
        return KubeObject.time(saved.path("time")).orElse(Instant.EPOCH);
    }

    /** Whether it has these arguments, and their files as they are now, apart from kubeconfigs. */
    boolean uses(List<String> args) {
        return saved.isEmpty()
                || (Trees.text(saved, "args").equals(digest(args))
                        && args.stream()
                                .filter(arg -> !arg.startsWith(KUBECONFIG))
                                .noneMatch(this::hasChanged));
    }

    boolean names(Path kubeconfig) {
        return saved.isEmpty() || Trees.present(saved, "files", KUBECONFIG + kubeconfig);
    }

    boolean hasChanged(Path kubeconfig) {
        return hasChanged(KUBECONFIG + kubeconfig);
    }

    private boolean hasChanged(String arg) {
        return Trees.present(saved, "files", arg)
                && !Trees.text(saved, "files", arg).equals(digestOfFile(arg));
    }

    private static String digestOfFile(String arg) {
        try {
            return digest(Path.of(arg.substring(arg.indexOf('=') + 1)));
        } catch (InvalidPathException e) {
            return "invalid";
        }
    }

    private static String digest(List<String> args) {
        return Digests.sha256Hex(String.join("\0", args));
    }

    static String digest(Path file) {
        return HexFormat.of().formatHex(Digests.sha256().digest(content(file)));
    }

    /** Empty if the file can't be read. A flag may also name a pipe, or a huge file. */
    static byte[] content(Path file) {
        try {
            return Files.isRegularFile(file) && Files.size(file) <= MAX_FILE_BYTES
                    ? Files.readAllBytes(file)
                    : new byte[0];
        } catch (IOException e) {
            return new byte[0];
        }
    }
}
