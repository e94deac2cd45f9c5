package io.jarnetes.etcd.server.net;

import io.netty.channel.Channel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file descriptors that clients' connections may take. A member that can't open the next file
 * of its log has to stop, so some are kept back, as many as upstream keeps.
 */
public final class ClientDescriptors {
    private static final int RESERVED = 150;
    private static final Pattern LIMIT = Pattern.compile("Max open files +(\\d{1,9}) ");

    private final Semaphore free;

    /**
     * @param limits the text of {@code /proc/self/limits}
     */
    ClientDescriptors(String limits) {
        Matcher found = LIMIT.matcher(limits);
        int limit = found.find() ? Integer.parseInt(found.group(1)) : Integer.MAX_VALUE;
        free = new Semaphore(Math.max(limit / 2, limit - RESERVED));
    }

    static ClientDescriptors ofProcess() {
        try {
            return new ClientDescriptors(Files.readString(Path.of("/proc/self/limits")));
        } catch (IOException e) {
            return new ClientDescriptors(""); // Upstream, too, knows the limit only on Linux.
        }
    }

    /** Counts a connection until it is closed; false if there is no descriptor for it. */
    public boolean admit(Channel channel) {
        if (!free.tryAcquire()) {
            return false;
        }
        channel.closeFuture().addListener(closed -> free.release());
        return true;
    }
}
