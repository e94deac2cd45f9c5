package io.jarnetes.etcd.ctl.etcdctl.cluster;

import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.text.Humanize;
import java.io.Console;

/** Shows a progress bar on standard error if that is a terminal. */
final class Progress {
    private static final int WIDTH = 40;
    private static final long LEAST_PAUSE_NANOS = 100_000_000;

    private final Tool tool;
    private final boolean bytes;
    private final boolean shown;
    private long drawnNanos;

    /**
     * @param bytes whether the progress is counted in bytes
     */
    Progress(Tool tool, boolean bytes) {
        this.tool = tool;
        this.bytes = bytes;
        Console console = tool.in() == System.in ? System.console() : null;
        this.shown = console != null && console.isTerminal();
    }

    synchronized void at(long done, long total) {
        long now = System.nanoTime();
        if (!shown || total <= 0 || done < total && now - drawnNanos < LEAST_PAUSE_NANOS) {
            return;
        }
        drawnNanos = now;
        int filled = (int) (Math.min(done, total) * WIDTH / total);
        String amount =
                bytes ? Humanize.bytes(done) + " / " + Humanize.bytes(total) : done + " / " + total;
        tool.err()
                .printf(
                        "\r%3d%% [%s%s] %s   ",
                        Math.min(done, total) * 100 / total,
                        "=".repeat(filled),
                        " ".repeat(WIDTH - filled),
                        amount);
        tool.err().flush();
    }

    /** Ends the progress bar, so that other output can follow. */
    synchronized void end() {
        if (shown && drawnNanos != 0) {
            tool.err().println();
        }
    }
}
