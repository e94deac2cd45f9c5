package io.jarnetes.console;

import io.jarnetes.backup.writes.Requests;
import io.jarnetes.base.probe.Consensus;
import io.jarnetes.base.probe.Probe;
import io.jarnetes.console.http.Feature;
import io.jarnetes.console.http.Routes;
import io.jarnetes.console.raft.Cluster;
import io.jarnetes.console.raft.MemberFault;
import io.jarnetes.console.raft.RaftRoutes;
import io.jarnetes.console.raft.Recorder;
import io.jarnetes.console.store.Commands;
import io.jarnetes.console.way.WayRoutes;
import io.jarnetes.etcd.access.client.ClientConfig;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Raft, and the way of a write. Creating it begins the recording of events. */
public final class ClusterViews implements Feature {
    private final Recorder recorder = new Recorder();
    private final @Nullable Cluster cluster;
    private final RaftRoutes raft;
    private final WayRoutes way;

    /**
     * @param etcd null for a snapshot file
     * @param probe null unless the members run in this process
     */
    public ClusterViews(
            @Nullable ClientConfig etcd,
            Source source,
            @Nullable Probe probe,
            ConsoleConfig config) {
        cluster = etcd == null ? null : new Cluster(etcd);
        Commands commands = source.commands(config.command());
        raft = new RaftRoutes(cluster, probe, recorder, commands, config.readOnly());
        way = new WayRoutes(probe, recorder);
        if (probe != null) {
            probe.tap().listen(recorder);
        }
    }

    /** Asks these members of the same cluster from now on. */
    public void useEndpoints(List<String> urls) {
        if (cluster != null) {
            cluster.useEndpoints(urls);
        }
    }

    /** The authors of writes, as the API server has authenticated them. */
    Requests requests() {
        return recorder;
    }

    @Nullable Cluster cluster() {
        return cluster;
    }

    Optional<Consensus> consensus() {
        return raft.consensus();
    }

    public List<MemberFault> faults() {
        return raft.faults();
    }

    @Override
    public void addTo(Routes routes) {
        raft.addTo(routes);
        way.addTo(routes);
    }

    @Override
    public void close() {
        if (cluster != null) {
            cluster.close();
        }
    }
}
