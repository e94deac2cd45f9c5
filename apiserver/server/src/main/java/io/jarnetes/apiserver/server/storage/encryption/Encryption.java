package io.jarnetes.apiserver.server.storage.encryption;

import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.text.SavedText;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The current encryption, from {@code --encryption-provider-config}. After {@link #follow}, changes
 * of the file are read, too; an invalid new file changes nothing.
 */
public final class Encryption implements AutoCloseable {

    /** How often upstream checks the file. */
    public static final Duration INTERVAL = Duration.ofMinutes(1);

    private final @Nullable Path file;
    private final SecureRandom random = new SecureRandom();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private byte[] content = new byte[0];
    private volatile EncryptionConfig config = EncryptionConfig.NONE;
    private volatile @Nullable Thread thread;
    private volatile @Nullable ReloadMetrics metrics;

    private Encryption(@Nullable Path file) {
        this.file = file;
    }

    /** Stores everything unencrypted. */
    public static Encryption none() {
        return new Encryption(null);
    }

    /**
     * @throws IOException when the file can't be read or is invalid
     */
    public static Encryption read(Path file) throws IOException {
        Encryption encryption = new Encryption(file);
        encryption.reload();
        return encryption;
    }

    /**
     * Reads the file again.
     *
     * @return whether it has changed
     * @throws IOException as upstream words it
     */
    public synchronized boolean reload() throws IOException {
        if (file == null) {
            return false;
        }
        byte[] now = bytes(file);
        if (Arrays.equals(now, content)) {
            return false;
        }
        try {
            config = EncryptionConfig.parse(file.toString(), SavedText.text(file, now), random);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
        content = now;
        listeners.forEach(Runnable::run);
        return true;
    }

    private static byte[] bytes(Path file) throws IOException {
        String loading = "error while parsing file: error while loading file: ";
        try {
            byte[] bytes = SavedText.bytes(file);
            if (bytes.length == 0) {
                throw new IOException(
                        loading
                                + "encryption provider configuration file \""
                                + file
                                + "\" is empty");
            }
            return bytes;
        } catch (FileSystemException e) {
            throw new IOException(
                    loading
                            + "error reading encryption provider configuration file \""
                            + file
                            + "\": open "
                            + file
                            + (e instanceof NoSuchFileException
                                    ? ": no such file or directory"
                                    : ": permission denied"),
                    e);
        }
    }

    /** Adds a task that runs whenever a new configuration has taken effect; it must not block. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /** Reports the file that is in use, and the reloads from now on. */
    public synchronized void measure(ReloadMetrics to) {
        metrics = to;
        to.applied(content);
    }

    /** Checks the file regularly. */
    public void follow(Duration interval, Supervisor supervisor, Log log) {
        Thread follower =
                Thread.ofVirtual()
                        .name("encryption-config")
                        .unstarted(supervisor.vital(() -> follow(interval, log)));
        thread = follower;
        follower.start();
    }

    private void follow(Duration interval, Log log) {
        while (true) {
            try {
                Thread.sleep(interval);
            } catch (InterruptedException e) {
                return;
            }
            check(log);
        }
    }

    /** Reloads the file, and reports what came of it. */
    synchronized void check(Log log) {
        boolean success = false;
        try {
            if (!reload()) {
                return;
            }
            success = true;
            log.info("Loaded new encryption config content", "file", file);
        } catch (IOException | RuntimeException e) {
            log.error("error processing encryption config file", "file", file, "err", e);
        }
        ReloadMetrics to = metrics;
        if (to != null) {
            to.applied(content);
            to.reloaded(success);
        }
    }

    /** The transformer of a resource, which always uses the current file. */
    public Transformer transformer(String group, String resource) {
        return new Current(group, resource);
    }

    /** Remembers the transformer of a configuration until there is another one. */
    private final class Current implements Transformer {

        private final String group;
        private final String resource;
        private volatile Choice choice = new Choice(EncryptionConfig.NONE, ProviderChain.IDENTITY);

        Current(String group, String resource) {
            this.group = group;
            this.resource = resource;
        }

        private Transformer now() {
            Choice known = choice;
            EncryptionConfig present = config;
            if (known.by != present) {
                known = new Choice(present, present.transformer(group, resource));
                choice = known;
            }
            return known.transformer;
        }

        @Override
        public boolean hasKeyFor(byte[] stored) {
            return now().hasKeyFor(stored);
        }

        @Override
        public Plain fromStorage(byte[] stored, String key) {
            return now().fromStorage(stored, key);
        }

        @Override
        public byte[] toStorage(byte[] plain, String key) {
            return now().toStorage(plain, key);
        }
    }

    private record Choice(EncryptionConfig by, Transformer transformer) {}

    @Override
    public void close() {
        Thread running = thread;
        if (running != null) {
            running.interrupt();
        }
    }
}
