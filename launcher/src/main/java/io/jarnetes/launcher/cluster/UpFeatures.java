package io.jarnetes.launcher.cluster;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.base.probe.Probe;
import io.jarnetes.console.ClusterViews;
import io.jarnetes.console.ConsoleConfig;
import io.jarnetes.console.Source;
import io.jarnetes.console.StoreViews;
import io.jarnetes.console.http.Feature;
import io.jarnetes.launcher.cli.OwnFlags;
import io.jarnetes.launcher.cli.RegistrySource;
import java.nio.file.Path;
import java.util.List;

/** The views of the console of {@code up}. They reach etcd as {@code jarnetes registry} does. */
public final class UpFeatures {
    private UpFeatures() {}

    public static List<Feature> of(
            Path dir, List<String> registryFlags, Probe probe, ConsoleConfig config) {
        RegistrySource.Source found = new RegistrySource(new OwnFlags()).running(dir);
        StoredValues values = found.values();
        ClusterViews cluster = new ClusterViews(found.etcd(), values, probe, config);
        return List.of(
                cluster,
                new StoreViews(
                        Source.up(found.etcd(), values, registryFlags),
                        config,
                        cluster.requests()));
    }
}
