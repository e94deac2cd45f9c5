package io.jarnetes.console;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.backup.writes.Requests;
import io.jarnetes.base.probe.Probe;
import io.jarnetes.console.http.Feature;
import io.jarnetes.console.http.Routes;
import io.jarnetes.console.lessons.LessonRoutes;
import io.jarnetes.console.raft.Cluster;
import io.jarnetes.console.raft.RaftRoutes;
import io.jarnetes.console.raft.Recorder;
import io.jarnetes.console.way.WayRoutes;
import io.jarnetes.etcd.access.client.ClientConfig;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Raft, the way of a write, and Lessons. Creating it begins the recording of events. */
public final class ClusterViews implements Feature {
    private final Recorder recorder = new Recorder();
    private final @Nullable Cluster cluster;
    private final List<Feature> views;

    /**
     * @param etcd null for a snapshot file
     * @param probe null unless the members run in this process
     */
    public ClusterViews(
            @Nullable ClientConfig etcd,
            StoredValues values,
            @Nullable Probe probe,
            ConsoleConfig config) {
        cluster = etcd == null ? null : new Cluster(etcd);
        views =
                List.of(
                        new RaftRoutes(cluster, probe, recorder, config.readOnly()),
                        new WayRoutes(probe, recorder),
                        new LessonRoutes(cluster, values));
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
    public Requests requests() {
        return recorder;
    }

    @Override
    public void addTo(Routes routes) {
        views.forEach(view -> view.addTo(routes));
    }

    @Override
    public void close() {
        if (cluster != null) {
            cluster.close();
        }
    }
}
