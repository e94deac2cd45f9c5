package io.jarnetes.etcd.ctl.etcdctl;

import java.io.OutputStream;
import java.io.PrintStream;

/**
 * Notices that nobody reads the output any more, as after {@code | head}. SIGPIPE ends a Go program
 * then; the JVM ignores that signal, and a PrintStream hides the error.
 */
final class CheckedOutput extends OutputStream {

    private final PrintStream out;
    private final Runnable onFailure;

    CheckedOutput(PrintStream out, Runnable onFailure) {
        this.out = out;
        this.onFailure = onFailure;
    }

    @Override
    public void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
        out.write(bytes, from, length);
        // This flushes, too.
        if (out.checkError()) {
            onFailure.run();
        }
    }
}
