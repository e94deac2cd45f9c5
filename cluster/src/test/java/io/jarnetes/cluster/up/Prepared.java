package io.jarnetes.cluster.up;

import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.text.StartProgress;
import java.util.concurrent.CompletableFuture;

/** Takes the steps of a start that come before the components run. */
public final class Prepared {

    private Prepared() {}

    /** The directory then holds a cluster, as after a start that was stopped at once. */
    public static RunningCluster cluster(DataDirectory directory, ClusterSpec spec) {
        RunningCluster cluster =
                unfinished(
                        directory,
                        new StartPlan(spec, StartPlan.Tools.NONE),
                        StartProgress.silent());
        directory.finishStart(false);
        return cluster;
    }

    static RunningCluster unfinished(
            DataDirectory directory, StartPlan plan, StartProgress progress) {
        return new ClusterSetup(directory, plan, progress, new CompletableFuture<>()).prepare();
    }
}
