package io.jarnetes.tests.simulation.cluster;

import io.jarnetes.etcd.storage.mvcc.watch.WatchStream;
import java.util.ArrayList;
import java.util.List;

/** The clients that are connected to the watch service during one life of a member. */
final class Connections {
    private final List<Runnable> open = new ArrayList<>();
    private boolean over;

    /**
     * Connects a client.
     *
     * @param broken called when the member stops, after the stream is closed
     * @return closes the connection from the client's side
     */
    Runnable connect(WatchStream stream, Runnable broken) {
        Runnable[] end = new Runnable[1];
        end[0] =
                () -> {
                    open.remove(end[0]);
                    stream.close();
                    broken.run();
                };
        open.add(end[0]);
        return () -> {
            open.remove(end[0]);
            if (!over) {
                stream.close();
            }
        };
    }

    /** Called when the member stops. */
    void end() {
        over = true;
        List.copyOf(open).forEach(Runnable::run);
    }
}
