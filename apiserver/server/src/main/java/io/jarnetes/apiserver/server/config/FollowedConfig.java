package io.jarnetes.apiserver.server.config;

import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An object made from a file, which is replaced when the file's text changes. If the new text is
 * invalid, that is logged and the old object stays. The text is tried again now and then, because a
 * file or server that it names may come later.
 */
public final class FollowedConfig<T> implements Supplier<T>, AutoCloseable {

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final int CHECKS_UNTIL_RETRY = 10;

    private final Path file;
    private final String what;
    private final Function<byte[], T> maker;
    private final BiConsumer<T, T> succession;
    private byte[] text;
    private String lastFailure = "";
    private int checks;
    private volatile T made;
    private volatile @Nullable Thread thread;

    /**
     * Reads the file once.
     *
     * @param what names the file in errors
     * @param maker throws IllegalArgumentException for invalid content
     * @param succession gets the old and the new object, and throws if the change isn't possible
     * @throws IOException when the file can't be read
     */
    public FollowedConfig(
            Path file, String what, Function<byte[], T> maker, BiConsumer<T, T> succession)
            throws IOException {
        this.succession = succession;
        this.file = file;
        this.what = what;
        this.maker = maker;
        this.text = SavedText.readAsUtf8(file);
        if (text.length == 0) {
            throw new IllegalArgumentException(failure("empty config data"));
        }
        this.made = make(text);
    }

    private T make(byte[] from) {
        try {
            return maker.apply(from);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(failure(String.valueOf(e.getMessage())), e);
        }
    }

    private String failure(String why) {
        return "failed to load " + what + " from file " + GoQuote.of(file.toString()) + ": " + why;
    }

    @Override
    public T get() {
        return made;
    }

    /** Checks the file every second from now on. */
    public void follow(Supervisor supervisor, Log log) {
        Thread follower =
                Thread.ofVirtual()
                        .name("config-" + file.getFileName())
                        .unstarted(supervisor.vital(() -> run(log)));
        thread = follower;
        follower.start();
    }

    private void run(Log log) {
        while (true) {
            try {
                Thread.sleep(INTERVAL);
            } catch (InterruptedException e) {
                return;
            }
            check(log);
        }
    }

    void check(Log log) {
        try {
            byte[] now = SavedText.readAsUtf8(file);
            boolean retry = !lastFailure.isEmpty() && ++checks % CHECKS_UNTIL_RETRY == 0;
            if (retry || !Arrays.equals(now, text)) {
                text = now;
                T next = make(now);
                succession.accept(made, next);
                made = next;
                lastFailure = "";
                log.info("reloaded " + what, "file", file);
            }
        } catch (IOException | RuntimeException e) {
            String why = String.valueOf(e.getMessage());
            if (!why.equals(lastFailure)) {
                log.error(
                        "can't reload " + what + ", keeping the old one", "file", file, "err", why);
            }
            lastFailure = why;
        }
    }

    @Override
    public void close() {
        Thread running = thread;
        if (running != null) {
            running.interrupt();
        }
    }
}
