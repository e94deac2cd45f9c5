package io.jarnetes.etcd.server.peer;

import io.jarnetes.base.log.Failures;
import io.jarnetes.etcd.server.tls.HandshakeErrors;
import io.netty.handler.timeout.ReadTimeoutException;
import java.net.SocketException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Why a connection to a peer failed, in Go's words, which people search etcd's logs for. */
public final class PeerErrors {
    /** Netty's {@code finishConnect(..) failed: Connection refused: name/127.0.0.1:2380}. */
    private static final Pattern DIAL = Pattern.compile("(?:.*: )?([^:]+): [^/ ]*/(\\S+)");

    private PeerErrors() {}

    public static String text(Throwable failure) {
        Throwable cause = Failures.unwrapped(failure);
        if (cause instanceof ReadTimeoutException) {
            return "i/o timeout";
        }
        Matcher dial = DIAL.matcher(Failures.text(cause));
        return cause instanceof SocketException && dial.matches()
                ? "dial tcp "
                        + dial.group(2)
                        + ": connect: "
                        + dial.group(1).toLowerCase(Locale.ROOT)
                : HandshakeErrors.text(cause);
    }
}
