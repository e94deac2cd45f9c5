package io.jarnetes.etcd.ctl.etcdctl.session;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.os.Platform;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** Reads what people type. */
public final class Terminal {
    private Terminal() {}

    /** Prompts for a password, which isn't shown while it is typed. */
    public static String password(Tool tool, String prompt) {
        tool.out().print(prompt);
        tool.out().flush();
        boolean hidden = tool.in() == System.in && Platform.current().echo(false);
        Runnable show =
                () -> {
                    if (hidden) {
                        Platform.current().echo(true);
                    }
                };
        // Restore the terminal if the program is ended here.
        tool.stop().asked().thenRun(show);
        try {
            String line = line(tool.in());
            return line == null ? "" : line.strip();
        } finally {
            show.run();
            tool.out().println();
            tool.out().flush();
        }
    }

    /**
     * Reads the next line, without its line end and without reading any further; returns null at
     * the end.
     */
    public static @Nullable String line(InputStream in) {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        try {
            int next = in.read();
            if (next < 0) {
                return null;
            }
            for (; next >= 0 && next != '\n'; next = in.read()) {
                line.write(next);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return line.toString(ISO_8859_1);
    }

    /** All of standard input. */
    public static String all(Tool tool) {
        try {
            return new String(tool.in().readAllBytes(), ISO_8859_1);
        } catch (IOException e) {
            throw new ExitException(ExitException.ERROR, "" + e.getMessage(), e);
        }
    }
}
