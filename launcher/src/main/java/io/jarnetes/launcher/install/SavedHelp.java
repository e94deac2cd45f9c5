package io.jarnetes.launcher.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.apiserver.server.KubeApiserver;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.etcd.extras.EtcdExtras;
import io.jarnetes.etcd.server.program.EtcdProgram;
import io.jarnetes.text.Shell;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Lets the launchers of etcd and kube-apiserver print their help without a JVM, because envtest
 * asks for it before each start. Its two calls then take under a tenth of the CPU time.
 */
final class SavedHelp {

    /** A jar ends with {@code sha256:} and 64 digits. */
    private static final int DIGEST_BYTES = 71;

    private SavedHelp() {}

    /**
     * Returns lines for a shell, or nothing for other programs. A checkout's jar can be rebuilt, so
     * the lines first check that {@code $jar} is still the given one.
     */
    static String lines(String program, Path jar) {
        String digest = digest(jar);
        if (!digest.startsWith("sha256:")) {
            return "";
        }
        return switch (program) {
            case "etcd" -> printing(help(new EtcdProgram(new EtcdExtras())), digest);
            case "kube-apiserver" -> printing(help(new KubeApiserver()), digest);
            default -> "";
        };
    }

    private static String digest(Path jar) {
        try {
            return Caches.lastBytes(jar, DIGEST_BYTES);
        } catch (IOException e) {
            // The classes don't come from one jar, as in an IDE.
            return "";
        }
    }

    private static String printing(String help, String digest) {
        return """
        if { [ "$*" = --help ] && [ "$(PATH=/usr/bin:/bin:$PATH tail -c %s -- "$jar")" = %s ]; } 2> /dev/null; then
          printf %%s %s
          exit
        fi
        """
                .formatted(DIGEST_BYTES, Shell.quoted(digest), Shell.quoted(help));
    }

    private static String help(Program program) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try (PrintStream out = new PrintStream(text, false, UTF_8)) {
            program.run(
                    new Invocation(
                            List.of("--help"),
                            Map.of(),
                            out,
                            System.err,
                            new CompletableFuture<>()));
        } catch (Exception e) {
            throw new IllegalStateException(program.name() + " --help has failed", e);
        }
        return text.toString(UTF_8);
    }
}
