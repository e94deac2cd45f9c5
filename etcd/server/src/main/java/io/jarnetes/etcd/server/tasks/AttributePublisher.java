package io.jarnetes.etcd.server.tasks;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.proto.membershippb.Attributes;
import io.jarnetes.etcd.proto.membershippb.ClusterMemberAttrSetRequest;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.server.member.EtcdMember;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** Tells the cluster this member's name and client URLs. */
final class AttributePublisher {
    private static final long TIMEOUT_MILLIS = 1_500;
    private static final long RETRY_MILLIS = 500;

    private final EtcdMember member;
    private final Timers timers;
    private final Log log;

    AttributePublisher(EtcdMember member, Timers timers, Log log) {
        this.member = member;
        this.timers = timers;
        this.log = log;
    }

    /** Retries until the attributes are committed, or the member is closed. */
    CompletableFuture<Void> publish() {
        CompletableFuture<Void> published = new CompletableFuture<>();
        publish(published);
        return published;
    }

    private void publish(CompletableFuture<Void> published) {
        if (timers.closed()) {
            published.completeExceptionally(new IllegalStateException("the member was closed"));
            return;
        }
        List<String> urls =
                member.config().urls().advertiseClient().stream().map(URI::toString).toList();
        InternalRaftRequest.Builder request =
                InternalRaftRequest.newBuilder()
                        .setClusterMemberAttrSet(
                                ClusterMemberAttrSetRequest.newBuilder()
                                        .setMemberID(member.memberId())
                                        .setMemberAttributes(
                                                Attributes.newBuilder()
                                                        .setName(member.config().name())
                                                        .addAllClientUrls(urls)));
        var proposal =
                member.proposeAsRoot(request)
                        // A proposal may be lost during a change of the leader. Publishing twice
                        // does no harm.
                        .orTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                        .whenComplete((done, failure) -> {
                            if (failure == null) {
                                log.info(
                                        "published local member to cluster through raft",
                                        "local-member-id",
                                        Ids.hex(member.memberId()),
                                        "cluster-id",
                                        Ids.hex(member.stores().cluster().clusterId()));
                                published.complete(null);
                            } else {
                                log.warn(
                                        "failed to publish local member to cluster through raft",
                                        "error",
                                        failure);
                                retry(published);
                            }
                        });
        member.supervisor().watch(proposal);
    }

    private void retry(CompletableFuture<Void> published) {
        try {
            member.runtime()
                    .loops()
                    .schedule(
                            member.supervisor().vital(() -> publish(published)),
                            RETRY_MILLIS,
                            TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            published.completeExceptionally(e);
        }
    }
}
