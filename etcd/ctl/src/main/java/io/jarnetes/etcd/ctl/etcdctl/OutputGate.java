package io.jarnetes.etcd.ctl.etcdctl;

import java.io.IOException;
import java.io.OutputStream;

/**
 * Passes output on until the program has ended, and drops what a command's threads still print
 * afterwards.
 */
final class OutputGate extends OutputStream {
    private final OutputStream out;
    private boolean shut;

    OutputGate(OutputStream out) {
        this.out = out;
    }

    @Override
    public synchronized void write(int b) throws IOException {
        if (!shut) {
            out.write(b);
        }
    }

    @Override
    public synchronized void write(byte[] bytes, int from, int length) throws IOException {
        if (!shut) {
            out.write(bytes, from, length);
        }
    }

    @Override
    public synchronized void flush() throws IOException {
        if (!shut) {
            out.flush();
        }
    }

    /** Flushes the output so far, and drops everything after that. */
    synchronized void shut() {
        try {
            flush();
        } catch (IOException e) {
            // The reader of the output is gone.
        }
        shut = true;
    }
}
