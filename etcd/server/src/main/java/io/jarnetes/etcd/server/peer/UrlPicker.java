package io.jarnetes.etcd.server.peer;

import io.jarnetes.etcd.server.net.Sockets;
import java.net.URI;
import java.util.List;

/** Chooses one of a peer's URLs: keeps the last one that worked until it fails. */
final class UrlPicker {
    private List<URI> urls;
    private int picked;

    UrlPicker(List<URI> urls) {
        this.urls = checked(urls);
    }

    private static List<URI> checked(List<URI> urls) {
        if (urls.isEmpty()) {
            throw new IllegalArgumentException("a peer without URLs");
        }
        return urls.stream().map(Sockets::base).toList();
    }

    synchronized void update(List<URI> newUrls) {
        urls = checked(newUrls);
        picked = 0;
    }

    /** The base URL to try; its path is replaced. */
    synchronized URI pick() {
        return urls.get(picked);
    }

    /** Moves on to the next URL if this one is still chosen. */
    synchronized void unreachable(URI url) {
        if (url.equals(urls.get(picked))) {
            picked = (picked + 1) % urls.size();
        }
    }
}
