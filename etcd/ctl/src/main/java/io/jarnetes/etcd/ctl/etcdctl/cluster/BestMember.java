package io.jarnetes.etcd.ctl.etcdctl.cluster;

import io.jarnetes.base.Load;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.Client;
import io.jarnetes.etcd.access.client.ClientConfig;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.client.ClientLog;
import io.jarnetes.etcd.access.client.CurrentMember;
import io.jarnetes.etcd.access.client.Methods;
import io.jarnetes.etcd.access.reader.Leaderless;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.proto.etcdserverpb.StatusRequest;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;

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
        CompletableFuture<String> search =
                CurrentMember.first(members.config.endpoints(), members::check, _ -> {});
        Optional<String> alone = Leaderless.instead(search, members.config);
        if (search.state() == Future.State.SUCCESS) {
            return search.resultNow();
        }
        String best = alone.orElseGet(() -> members.newest(search.exceptionNow()));
        String warning = "no quorum; the snapshot may lack the latest writes";
        session.tool().err().println("Warning: " + warning);
        session.tool().warnings().accept(warning);
        return best;
    }

    /** A member that refuses reads, as after the alarm CORRUPT, still gives a snapshot. */
    private String newest(Throwable failure) {
        String why =
                failure instanceof ClientException e
                        ? e.explanation()
                        : String.valueOf(failure.getMessage());
        return revisions.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .orElseThrow(() ->
                        new ExitException(
                                ExitException.INTERRUPTED, "no member answers: " + Bytes.of(why)))
                .getKey();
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
