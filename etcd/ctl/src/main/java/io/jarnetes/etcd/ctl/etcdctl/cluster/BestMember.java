package io.jarnetes.etcd.ctl.etcdctl.cluster;

import io.jarnetes.base.Load;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.Client;
import io.jarnetes.etcd.access.client.ClientConfig;
import io.jarnetes.etcd.access.client.ClientLog;
import io.jarnetes.etcd.access.client.CurrentMember;
import io.jarnetes.etcd.access.client.Methods;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.proto.etcdserverpb.StatusRequest;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;

/** Chooses the endpoint for a snapshot. */
final class BestMember {

    private final ClientConfig config;
    private final Duration limit;
    private final Map<String, Long> revisions = new ConcurrentHashMap<>();

    private BestMember(Session session) {
        config = session.config();
        limit = Load.stretch(session.globals().commandTimeout.get());
    }

    /** A member that has all confirmed writes; without a quorum, the one that has the most. */
    static String of(Session session) {
        // Reports wrong flags and files.
        session.client().close();
        BestMember members = new BestMember(session);
        try {
            return CurrentMember.first(members.config.endpoints(), members::check, _ -> {}).get();
        } catch (ExecutionException e) {
            String best =
                    members.revisions.entrySet().stream()
                            .max(Map.Entry.comparingByValue())
                            .orElseThrow(() ->
                                    new ExitException(
                                            ExitException.INTERRUPTED,
                                            "no member answers: "
                                                    + Bytes.of(
                                                            String.valueOf(
                                                                    Objects.requireNonNull(
                                                                                    e.getCause())
                                                                            .getMessage()))))
                            .getKey();
            String warning = "no quorum; the snapshot may lack the latest writes";
            session.tool().err().println("Warning: " + warning);
            session.tool().warnings().accept(warning);
            return best;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ExitException(ExitException.INTERRUPTED);
        }
    }

    private String check(String endpoint) {
        ClientLog silent = new ClientLog(OutputStream.nullOutputStream(), false, "");
        try (Client client = new Client(config.withEndpoints(List.of(endpoint)), silent)) {
            revisions.put(
                    endpoint,
                    client.call(
                                    Methods.status(),
                                    StatusRequest.getDefaultInstance(),
                                    Deadline.forServer(limit))
                            .getHeader()
                            .getRevision());
            CurrentMember.check(client, Deadline.forServer(limit));
            return endpoint;
        }
    }
}
