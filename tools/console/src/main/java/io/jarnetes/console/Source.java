package io.jarnetes.console;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.console.store.Commands;
import io.jarnetes.etcd.access.client.ClientConfig;
import io.jarnetes.etcd.access.reader.ClusterReader;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.util.List;

/**
 * The store that a console shows.
 *
 * @param kind up, etcd or snapshot
 * @param name the endpoints or the file
 * @param store closed with the {@link StoreViews} that get it
 * @param registryFlags by which {@code jarnetes registry} finds it; they are shown on the page
 * @param etcdctlFlags the same for etcdctl
 * @param connect the command that a new shell needs before those; empty if there is none
 */
public record Source(
        String kind,
        String name,
        StoreReader store,
        StoredValues values,
        List<String> registryFlags,
        List<String> etcdctlFlags,
        String connect) {
    private static final String SNAPSHOT = "snapshot";

    /** Connects to the etcd of {@code up}, which etcdctl finds by its variables. */
    public static Source up(
            ClientConfig etcd, StoredValues values, List<String> registryFlags, String connect) {
        return new Source(
                "up",
                String.join(",", etcd.endpoints()),
                new ClusterReader(etcd),
                values,
                registryFlags,
                List.of(),
                connect);
    }

    /** Connects to any etcd. */
    public static Source etcd(
            ClientConfig etcd,
            StoredValues values,
            List<String> registryFlags,
            List<String> etcdctlFlags,
            String connect) {
        return new Source(
                "etcd",
                String.join(",", etcd.endpoints()),
                new ClusterReader(etcd),
                values,
                registryFlags,
                etcdctlFlags,
                connect);
    }

    /**
     * @param registryFlags empty if no command can read the backup again
     */
    public static Source snapshot(
            String file, StoreReader store, StoredValues values, List<String> registryFlags) {
        return new Source(SNAPSHOT, file, store, values, registryFlags, List.of(), "");
    }

    Commands commands(String program) {
        return kind.equals(SNAPSHOT)
                ? new Commands(registryFlags.isEmpty() ? "" : program, registryFlags, null)
                : new Commands(program, registryFlags, etcdctlFlags);
    }
}
