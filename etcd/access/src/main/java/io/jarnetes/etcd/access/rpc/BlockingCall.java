package io.jarnetes.etcd.access.rpc;

import io.jarnetes.etcd.rpc.wire.Framing;
import io.jarnetes.etcd.rpc.wire.IncomingMessages;
import io.jarnetes.etcd.rpc.wire.ReceiveWindow;
import io.jarnetes.etcd.rpc.wire.Refusal;
import io.jarnetes.etcd.rpc.wire.ResponseStatus;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One gRPC call. Its connection guards all state. */
public final class BlockingCall implements AutoCloseable {

    private final BlockingConnection connection;
    private final int stream;
    private final Deadline deadline;
    private final IncomingMessages messages = new IncomingMessages(Integer.MAX_VALUE, false);
    private final ReceiveWindow received = new ReceiveWindow(ReceiveWindow.CLIENT_BYTES);
    private boolean ended;
    private @Nullable RpcException failure;
    private Deadline.@Nullable Span open;

    /** What the server has added to the connection's initial window, less what was sent. */
    long credit;

    BlockingCall(BlockingConnection connection, int stream, Deadline deadline) {
        this.connection = connection;
        this.stream = stream;
        this.deadline = deadline;
    }

    int stream() {
        return stream;
    }

    Deadline deadline() {
        return deadline;
    }

    boolean hasEnded() {
        return ended;
    }

    /**
     * Sends a message.
     *
     * @param last whether this is the last message
     */
    public void send(byte[] bytes, boolean last) {
        byte[] framed = Framing.prefixed(bytes.length, bytes.length);
        System.arraycopy(bytes, 0, framed, Framing.PREFIX_BYTES, bytes.length);
        synchronized (connection) {
            // The server counts the call's time-out from its first bytes on, so this side must too.
            open = open == null && !ended ? deadline.waiting() : open;
        }
        connection.send(this, framed, last);
    }

    /**
     * Waits for the next message.
     *
     * @return null if the server has ended the call successfully
     * @throws RpcException if the call failed or the deadline has passed
     */
    public byte @Nullable [] receive() {
        return receive(deadline);
    }

    /** Like {@link #receive()}, with an earlier deadline for this message than for the call. */
    public byte @Nullable [] receive(Deadline by) {
        byte[] next;
        int grant;
        synchronized (connection) {
            while (messages.isEmpty() && !ended) {
                connection.await(by);
            }
            if (messages.isEmpty()) {
                if (failure != null) {
                    throw failure;
                }
                return null;
            }
            try {
                next = messages.take();
            } catch (Refusal e) {
                throw new RpcException(e);
            }
            grant = grant();
        }
        connection.widenWindow(stream, grant);
        return next;
    }

    /** How many more bytes the server may send; none while messages wait to be received. */
    private int grant() {
        return ended || !messages.isEmpty() ? 0 : received.grant();
    }

    void headers(Map<String, String> fields, boolean last) {
        ResponseStatus status = new ResponseStatus();
        fields.forEach(status::add);
        try {
            Refusal refusal = last ? status.failure() : status.foreign();
            if (refusal != null) {
                throw refusal;
            }
            if (last) {
                messages.end();
                end(null);
            }
        } catch (Refusal e) {
            end(new RpcException(e));
        }
    }

    /** Adds received bytes of messages; returns how many more bytes the server may send. */
    int data(byte[] bytes, int counted, boolean last) {
        received.add(counted);
        try {
            if (received.isExceeded()) {
                throw ResponseStatus.windowExceeded();
            }
            messages.add(ByteBuffer.wrap(bytes));
            if (last) {
                throw ResponseStatus.missing();
            }
        } catch (Refusal e) {
            end(new RpcException(e));
        }
        return grant();
    }

    void end(@Nullable RpcException why) {
        if (!ended) {
            ended = true;
            failure = why;
            stopClock();
        }
    }

    private void stopClock() {
        if (open != null) {
            open.close();
            open = null;
        }
    }

    /** Cancels the call if it hasn't ended. */
    @Override
    public void close() {
        synchronized (connection) {
            stopClock();
        }
        connection.cancel(this);
    }
}
