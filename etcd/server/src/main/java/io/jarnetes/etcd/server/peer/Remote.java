package io.jarnetes.etcd.server.peer;

import io.jarnetes.etcd.raft.message.Message;
import java.net.URI;
import java.util.List;

/**
 * A member that has contacted this one and isn't a known peer yet. While this member catches up, it
 * must be able to answer, although it hasn't reached the configuration that includes the other one.
 */
final class Remote {
    private final Pipeline pipeline;
    private final SnapshotSender snapshots;

    Remote(PeerContext context, long id, List<URI> peerUrls) {
        UrlPicker urls = new UrlPicker(peerUrls);
        PeerStatus status = new PeerStatus(context, id, () -> false);
        pipeline = new Pipeline(context, id, urls, status);
        snapshots = new SnapshotSender(context, id, urls, status);
    }

    void send(List<Message> messages) {
        messages.forEach(pipeline::send);
    }

    void sendSnapshot(SnapshotMessage snapshot) {
        snapshots.send(snapshot);
    }

    void stop() {
        pipeline.stop();
        snapshots.stop();
    }
}
