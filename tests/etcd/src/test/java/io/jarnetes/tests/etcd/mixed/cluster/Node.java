package io.jarnetes.tests.etcd.mixed.cluster;

import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A member of the cluster: its name, data directory and URLs, and the running program, if any. */
public final class Node {
    private final String name;
    private final Path folder;
    private final String clientUrl;
    private final String peerUrl;
    private final String listenPeerUrl;
    private Implementation implementation;
    private volatile @Nullable Server running;

    Node(
            String name,
            Implementation implementation,
            Path folder,
            String clientUrl,
            String peerUrl,
            String listenPeerUrl) {
        this.name = name;
        this.implementation = implementation;
        this.folder = folder;
        this.clientUrl = clientUrl;
        this.peerUrl = peerUrl;
        this.listenPeerUrl = listenPeerUrl;
    }

    public String name() {
        return name;
    }

    public Implementation implementation() {
        return implementation;
    }

    public Path data() {
        return folder.resolve(name);
    }

    public Path log() {
        return folder.resolve(name + ".log");
    }

    public String clientUrl() {
        return clientUrl;
    }

    public String peerUrl() {
        return peerUrl;
    }

    /** Differs from {@link #peerUrl} behind a proxy. */
    String listenPeerUrl() {
        return listenPeerUrl;
    }

    Place place(String initialCluster) {
        return new Place(
                name,
                data(),
                URI.create(clientUrl),
                URI.create(peerUrl),
                initialCluster,
                List.of());
    }

    void runs(Implementation whose, Server member) {
        implementation = whose;
        running = member;
    }

    boolean isRunning() {
        return running != null && running.alive();
    }

    public Server running() {
        if (running == null) {
            throw new IllegalStateException("member " + name + " was not started");
        }
        return running;
    }

    @Override
    public String toString() {
        return name + " (" + implementation + ")";
    }
}
