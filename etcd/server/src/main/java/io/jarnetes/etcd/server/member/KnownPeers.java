package io.jarnetes.etcd.server.member;

import io.jarnetes.base.Supervisor;
import io.jarnetes.etcd.server.boot.BootState;
import io.jarnetes.etcd.server.metrics.ServerMetrics;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.etcd.server.peer.Transport;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.net.Urls;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the transport's list of peers in step with the membership, and stops this member if it was
 * removed. Runs on the apply thread, unless a method says otherwise.
 */
final class KnownPeers {
    /** Upstream's delay between the removal of a member and its stop. */
    private static final long LEAVE_MILLIS = 1_000;

    private final BootState boot;
    private final EtcdRuntime runtime;
    private final ServerMetrics metrics;
    private final Supervisor supervisor;

    /** The URLs of each peer that the transport knows. */
    private final Map<Long, List<URI>> reached = new HashMap<>();

    private @Nullable Transport transport;

    private final CompletableFuture<Void> removed = new CompletableFuture<>();

    KnownPeers(BootState boot, EtcdRuntime runtime, ServerMetrics metrics, Supervisor supervisor) {
        this.boot = boot;
        this.runtime = runtime;
        this.metrics = metrics;
        this.supervisor = supervisor;
    }

    /**
     * Tells the transport the members that the store knows. To be called before the apply thread
     * starts.
     */
    void begin(Transport network) {
        transport = network;
        addAll();
        if (boot.stores().cluster().isIdRemoved(boot.memberId())) {
            leaveSoon();
        }
    }

    /** A snapshot has replaced the store. */
    void replaced() {
        Transport network = transport;
        if (network != null) {
            network.removeAllPeers();
            reached.clear();
            addAll();
        }
    }

    private void addAll() {
        boot.stores().cluster().members().forEach(m -> changed(m.id(), m));
    }

    /**
     * @param member null if it was removed
     */
    void changed(long id, @Nullable Member member) {
        metrics.isLearner.set(boot.stores().cluster().isLocalMemberLearner() ? 1 : 0);
        Transport network = transport;
        if (network == null) {
            return;
        }
        if (id == boot.memberId()) {
            if (member == null && boot.stores().cluster().isIdRemoved(id)) {
                leaveSoon();
            }
            return;
        }
        if (member == null) {
            reached.remove(id);
            network.removePeer(id);
            return;
        }
        List<URI> urls = member.peerUrls().stream().map(Urls::ofMember).toList();
        List<URI> before = reached.put(id, urls);
        if (before == null) {
            network.addPeer(id, urls);
        } else if (!before.equals(urls)) {
            network.updatePeer(id, urls);
        }
    }

    /** Completes when this member learns that it was removed. For any thread. */
    CompletableFuture<Void> removed() {
        return removed;
    }

    /**
     * Stops this member after a delay, so that it can still answer the client that removed it, and
     * tell the others that its removal is committed. In a cluster of two, the remaining member
     * couldn't find that out alone. For any thread.
     */
    void leaveSoon() {
        if (!removed.complete(null)) {
            return;
        }
        Runnable leave =
                supervisor.vital(() -> {
                    throw new RemovedException();
                });
        try {
            runtime.loops().schedule(leave, LEAVE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            leave.run();
        }
    }
}
