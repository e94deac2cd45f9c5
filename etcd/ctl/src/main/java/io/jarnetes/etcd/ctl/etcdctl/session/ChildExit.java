package io.jarnetes.etcd.ctl.etcdctl.session;

import io.jarnetes.etcd.ctl.text.Bytes;
import io.jarnetes.text.GoQuote;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.Map;

/**
 * The end of a program that was run for a watch event or while holding a lock.
 *
 * @param status the program's exit status
 * @param problem Go's text for a failure; empty for none
 */
public record ChildExit(int status, String problem) {
    private static final int SIGNALLED = 128;

    /**
     * Runs a program until it ends. It writes to this program's output.
     *
     * @param env additional environment variables
     */
    public static ChildExit run(Tool tool, List<String> words, Map<String, String> env) {
        tool.out().flush();
        boolean standard = tool.in() == System.in;
        ProcessBuilder builder =
                new ProcessBuilder(words.stream().map(Bytes::text).toList())
                        .redirectInput(Redirect.from(new java.io.File("/dev/null")));
        env.forEach((name, value) -> builder.environment().put(name, Bytes.text(value)));
        if (standard) {
            builder.redirectOutput(Redirect.INHERIT).redirectError(Redirect.INHERIT);
        } else {
            builder.redirectErrorStream(true);
        }
        try {
            Process process = builder.start();
            if (!standard) {
                process.getInputStream().transferTo(tool.out());
                tool.out().flush();
            }
            int status = process.waitFor();
            return new ChildExit(
                    status,
                    status == 0
                            ? ""
                            : status > SIGNALLED
                                    ? "signal: " + (status - SIGNALLED)
                                    : "exit status " + status);
        } catch (IOException e) {
            return new ChildExit(
                    1,
                    "exec: "
                            + GoQuote.ofBytes(words.getFirst())
                            + ": executable file not found in $PATH");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new ChildExit(1, "signal: interrupt");
        }
    }
}
