package io.jarnetes.etcd.ctl.etcdctl.session;

import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.os.Platform;
import io.jarnetes.text.GoQuote;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The end of a program that was run for a watch event or while holding a lock.
 *
 * @param status the program's exit status; as in a shell, 128 and the number of a signal that has
 *     ended it
 * @param problem Go's text for a failure; empty for none
 */
public record ChildExit(int status, String problem, boolean found) {
    /** Set by our launchers if they replace LC_ALL: "=" and its value, or empty if it had none. */
    private static final String CALLERS_LOCALE = "JARNETES_CALLERS_LC_ALL";

    /**
     * Runs a program until it ends. It writes to this program's output. An interrupt doesn't end
     * the wait, or a lock would be released while its command still runs.
     *
     * @param env additional environment variables
     */
    public static ChildExit run(Tool tool, List<String> words, Map<String, String> env) {
        tool.out().flush();
        boolean standard = tool.in() == System.in;
        for (String word : words) {
            // Java would replace the invalid bytes, so the program might get another file's name.
            if (!Bytes.of(Bytes.text(word)).equals(word)) {
                return new ChildExit(
                        1, "exec: the argument " + GoQuote.ofBytes(word) + " is not UTF-8", false);
            }
        }
        for (String word : Stream.concat(words.stream(), env.values().stream()).toList()) {
            if (!Platform.current().canPass(Bytes.text(word))) {
                return new ChildExit(
                        1,
                        "exec: Java can't pass non-ASCII text in this locale; set LC_ALL=C.UTF-8",
                        false);
            }
        }
        ProcessBuilder builder =
                Platform.current().process(words.stream().map(Bytes::text).toList());
        restore(builder.environment());
        env.forEach((name, value) -> builder.environment().put(name, Bytes.text(value)));
        if (standard) {
            builder.redirectOutput(Redirect.INHERIT).redirectError(Redirect.INHERIT);
        } else {
            builder.redirectErrorStream(true);
        }
        try {
            Process process = builder.start();
            process.getOutputStream().close();
            if (!standard) {
                process.getInputStream().transferTo(tool.out());
                tool.out().flush();
            }
            int status = process.onExit().join().exitValue();
            return new ChildExit(status, status == 0 ? "" : "exit status " + status, true);
        } catch (IOException e) {
            return notStarted(words.getFirst());
        }
    }

    /** Undoes what our launchers have changed in the caller's environment. */
    public static void restore(Map<String, String> environment) {
        environment.remove("JARNETES_COMMAND");
        String locale = environment.remove(CALLERS_LOCALE);
        if (locale != null) {
            environment.compute(
                    "LC_ALL", (name, ours) -> locale.isEmpty() ? null : locale.substring(1));
        }
    }

    private static ChildExit notStarted(String program) {
        if (!program.contains("/")) {
            return new ChildExit(
                    1,
                    "exec: " + GoQuote.ofBytes(program) + ": executable file not found in $PATH",
                    false);
        }
        String why =
                new File(Bytes.text(program)).exists()
                        ? "permission denied"
                        : "no such file or directory";
        return new ChildExit(1, "fork/exec " + program + ": " + why, true);
    }
}
