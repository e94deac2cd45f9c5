package io.jarnetes.testhost;

import io.jarnetes.base.probe.Tap;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.up.RunningCluster;
import io.jarnetes.testhost.reset.Snapshots;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The state that tests build up in one control plane: snapshots, faults, tokens and redirects. */
public final class TestControls implements AutoCloseable {

    private final RunningCluster cluster;

    private final Running running;
    private final Map<String, List<String>> stoppedNodes = new HashMap<>();

    /** Null until the first fault, so that other resets don't pay for faults. */
    private @Nullable Faults faults;

    private @Nullable StandIns standIns;

    /** Guards the next field. A reset holds this object's own lock, and mustn't delay a stop. */
    private final Object opening = new Object();

    private @Nullable Snapshots snapshots;

    public TestControls(RunningCluster cluster) {
        this.cluster = cluster;

        this.running = new Running(cluster.programs().running(), cluster.lines(), cluster.pki());
    }

    private void requireTemporary() {
        if (!cluster.spec().temporary()) {
            throw new UserException(
                    "only a temporary control plane can save and reset its state and move its time: start it with `up --temporary`");
        }
    }

    private Snapshots snapshots() {
        requireTemporary();
        synchronized (opening) {
            if (snapshots == null) {
                snapshots =
                        new Snapshots(
                                cluster.lines().etcdEndpoints(),
                                cluster.spec().insecureEtcd() ? null : cluster.pki(),
                                cluster.programs().running());
            }
            return snapshots;
        }
    }

    public void advance(Duration by) {
        requireTemporary();
        cluster.time().advance(by);
    }

    Path kubeconfig() {
        return cluster.kubeconfig();
    }

    List<String> decode(String file) {
        try {
            return Documents.decode(Files.readString(cluster.dataDir().resolve(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Tap tap() {
        return cluster.control().members().tap();
    }

    public synchronized Faults faults() {
        if (faults == null) {
            faults =
                    new Faults(
                            running,
                            cluster.control(),
                            cluster.programs().overrides(),
                            cluster.time().clock());
        }
        return faults;
    }

    public synchronized StandIns standIns() {
        if (standIns == null) {
            standIns = new StandIns(running, cluster.programs().overrides(), cluster.dataDir());
        }
        return standIns;
    }

    public synchronized void save(String name) {
        snapshots().save(name);
        stoppedNodes.put(name, cluster.control().switches().stoppedNodes());
    }

    /** Restores the objects, and stops or starts nodes so that those run that ran at the save. */
    public synchronized void reset(String name) {
        if (faults == null) {
            restoreObjects(name);
        } else {
            faults.reset(stoppedNodes.getOrDefault(name, List.of()), () -> restoreObjects(name));
        }
    }

    private void restoreObjects(String name) {
        snapshots().reset(name);
        if (faults != null || standIns != null) {
            // The next test must not get the permissions or webhooks of the last one, nor
            // informers that are still backing off from its conversion webhook.
            running.awaitWatches();
        }
    }

    @Override
    public void close() {
        synchronized (opening) {
            if (snapshots != null) {
                snapshots.close();
            }
        }
    }
}
