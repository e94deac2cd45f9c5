package io.jarnetes.etcd.client;

import io.jarnetes.etcd.client.kv.Header;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrantRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrpc;
import java.util.concurrent.CompletableFuture;

/** Grants leases. The API server never renews or revokes one. */
public final class LeaseClient {
    private final Calls calls;

    LeaseClient(Calls calls) {
        this.calls = calls;
    }

    /**
     * @param ttlSeconds the granted time to live, at least the requested one
     */
    public record Granted(Header header, long id, long ttlSeconds) {}

    /**
     * @param id the lease's id; if it is 0, the member chooses one
     */
    public CompletableFuture<Granted> grant(long ttlSeconds, long id) {
        LeaseGrantRequest request =
                LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).setID(id).build();
        return calls.write(
                LeaseGrpc.getLeaseGrantMethod(),
                request,
                r -> new Granted(Wire.header(r.getHeader()), r.getID(), r.getTTL()));
    }
}
