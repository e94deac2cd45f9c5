package io.jarnetes.etcd.client.grpc;

import io.grpc.Status;
import io.netty.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** One member, with its connection or the reason why it has none. */
final class Endpoint {
    private final Address address;
    private final Dialer dialer;
    private final Runnable onDialed;
    private @Nullable MemberConnection connection;
    private boolean dialing;
    private @Nullable Status failure;
    private boolean tried;
    private long triedAt;

    /**
     * @param onDialed runs after each attempt to connect, whatever its result
     */
    Endpoint(Address address, Dialer dialer, Runnable onDialed) {
        this.address = address;
        this.dialer = dialer;
        this.onDialed = onDialed;
    }

    /** Null unless the member takes calls, now or once others have ended. */
    @Nullable MemberConnection connection() {
        if (connection != null && connection.isRetired()) {
            connection = null;
        }
        return connection;
    }

    Address address() {
        return address;
    }

    Health.Grade grade() {
        MemberConnection open = connection();
        return open == null ? Health.Grade.UNPROVEN : open.health().grade();
    }

    /** Whether it may soon take calls, although it doesn't yet. */
    boolean isComing() {
        return dialing || grade() == Health.Grade.UNDECIDED;
    }

    /** Why the last attempt to connect failed; null if it didn't. */
    @Nullable Status failure() {
        return failure;
    }

    /**
     * Begins to connect if that is needed, unless an attempt has ended within the pause. Successful
     * ones count too, because a member may send every connection away at once.
     */
    void dial(long now, long pauseNanos) {
        if (dialing || connection() != null || (tried && now - triedAt < pauseNanos)) {
            return;
        }
        dialing = true;
        Future<MemberConnection> dialed = dialer.dial(address);
        dialed.addListener(done -> {
            dialing = false;
            connection = dialed.getNow();
            failure =
                    done.isSuccess() ? null : address.unavailable("can't connect to", done.cause());
            tried = true;
            triedAt = System.nanoTime();
            onDialed.run();
        });
    }
}
