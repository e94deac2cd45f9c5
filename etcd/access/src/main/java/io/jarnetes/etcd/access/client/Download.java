package io.jarnetes.etcd.access.client;

import com.google.protobuf.MessageLite;
import io.jarnetes.etcd.access.rpc.BlockingCall;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.access.rpc.RpcException;
import org.jspecify.annotations.Nullable;

/** A read that is answered in parts. Until the first part arrives, it is repeated like any read. */
public final class Download implements AutoCloseable {
    private final Client client;
    private final String name;
    private final byte[] request;
    private final Deadline deadline;
    private BlockingCall call;
    private boolean begun;

    /**
     * @throws ClientException if no member can be reached in time
     */
    public Download(Client client, String name, MessageLite request, Deadline deadline) {
        this.client = client;
        this.name = name;
        this.request = request.toByteArray();
        this.deadline = deadline;
        call = open();
    }

    private BlockingCall open() {
        BlockingCall opened = client.stream(name, false, deadline, deadline);
        opened.send(request, true);
        return opened;
    }

    /**
     * Waits for the next part; returns null after the last.
     *
     * @throws RpcException if the read fails
     * @throws ClientException if it can't be repeated, because no member or no login is available
     */
    public byte @Nullable [] receive() {
        for (int attempt = 1; ; attempt++) {
            try {
                byte[] part = call.receive();
                begun = true;
                return part;
            } catch (RpcException e) {
                if (begun || !client.again(name, true, attempt, e, deadline)) {
                    throw e;
                }
                call.close();
                call = open();
            }
        }
    }

    @Override
    public void close() {
        call.close();
    }
}
