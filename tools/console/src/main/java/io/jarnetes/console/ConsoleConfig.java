package io.jarnetes.console;

import io.jarnetes.base.log.Log;
import java.net.InetSocketAddress;

/**
 * How a console is served.
 *
 * @param address on loopback, because there is no TLS
 * @param token whoever knows it has the console's rights; see {@link Console#newToken}
 * @param readOnly whether to refuse changes to the cluster, and to keep Secrets masked
 * @param command how the user calls this program, quoted for the shell, such as {@code hack/run}
 */
public record ConsoleConfig(
        InetSocketAddress address, String token, boolean readOnly, String command, Log log) {

    public ConsoleConfig {
        if (!token.matches("[A-Za-z0-9_-]{16,128}")) {
            throw new IllegalArgumentException(
                    "the console's token must have 16 to 128 letters, digits, - or _");
        }
    }

    /** Leaves out the token. */
    @Override
    public String toString() {
        return "console at " + address;
    }
}
