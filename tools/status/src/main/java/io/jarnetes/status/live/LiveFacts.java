package io.jarnetes.status.live;

import io.jarnetes.backup.snapshot.DataSources;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.Prompt;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.JsonText;
import io.jarnetes.status.Diagnosis;
import io.jarnetes.status.Facts;
import java.nio.file.Path;
import java.util.Map;

/**
 * Diagnoses the cluster that runs on a data directory. Silent components make this take seconds.
 */
public final class LiveFacts {
    private LiveFacts() {}

    /**
     * @param outside whether this isn't the cluster's own process. Only then are the databases of
     *     running members opened and compared, because that process would lose its file locks
     * @param copies kept by a caller that asks repeatedly
     */
    public static Diagnosis diagnose(
            Path dir, Policy policy, Prompt prompt, boolean outside, DataSources copies) {
        if (outside) {
            Thread.ofPlatform().daemon().start(() -> warmUp(dir));
        }
        try (Observer observer = Observer.of(dir)) {
            // Begin now with what every healthy cluster is asked.
            var _ = new LiveCluster(observer, dir).quickCheck();
            observer.prefetch(LiveApi.PATHS);
            observer.prefetch(Webhooks.PATHS);
            var _ = new Webhooks(observer, policy).conversions();
            Diagnosis diagnosis = Diagnosis.of(of(observer, policy, outside, copies), prompt);
            if (!policy.explains()) {
                diagnosis.dropExplanations();
            }
            return diagnosis;
        }
    }

    /** The facts, which can be asked for as long as the observer is open. */
    public static Facts of(Observer observer, Policy policy, boolean outside) {
        return of(observer, policy, outside, new DataSources(Map.of()));
    }

    private static Facts of(Observer observer, Policy policy, boolean outside, DataSources copies) {
        Path dir = observer.options().dataDir();
        return new Facts(
                dir,
                new LiveCluster(observer, dir),
                new LiveEtcd(observer, dir, outside, copies),
                new LiveApi(observer, policy));
    }

    /** Preloads the classes for JSON and file locks, during the TLS handshakes. */
    private static void warmUp(Path dir) {
        var _ = JsonText.read(GoJson.compact(Json.of()));
        // Taking this lock is safe: a member that starts meanwhile waits for it.
        var _ = MemberData.isInUse(dir.resolve("etcd-1"));
    }
}
