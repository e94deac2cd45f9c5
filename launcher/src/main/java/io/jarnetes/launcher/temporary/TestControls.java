package io.jarnetes.launcher.temporary;

import io.jarnetes.apiserver.server.overrides.Overrides;
import io.jarnetes.base.Program;
import io.jarnetes.launcher.cluster.CommandLines;
import io.jarnetes.launcher.cluster.Switches;
import io.jarnetes.launcher.reset.Snapshots;
import io.jarnetes.pki.PkiDirectory;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The state that tests build up in one control plane: snapshots, faults, tokens and redirects. */
public final class TestControls implements AutoCloseable {

    /**
     * The parts of the control plane that tests act on.
     *
     * @param programs those that run; kept current by the caller
     */
    public record Parts(
            List<Program> programs,
            CommandLines lines,
            PkiDirectory pki,
            Switches switches,
            Overrides overrides,
            Clock clock,
            Path dataDir) {}

    private final Parts parts;
    private final Snapshots snapshots;
    private final Running running;
    private final Map<String, List<String>> stoppedNodes = new HashMap<>();

    /** Null until the first fault, so that other resets don't pay for faults. */
    private @Nullable Faults faults;

    private @Nullable StandIns standIns;

    /**
     * @param snapshots is closed with this
     */
    public TestControls(Parts parts, Snapshots snapshots) {
        this.parts = parts;
        this.snapshots = snapshots;
        this.running = new Running(parts.programs(), parts.lines(), parts.pki());
    }

    public synchronized Faults faults() {
        if (faults == null) {
            faults = new Faults(running, parts.switches(), parts.overrides(), parts.clock());
        }
        return faults;
    }

    public synchronized StandIns standIns() {
        if (standIns == null) {
            standIns = new StandIns(running, parts.overrides(), parts.dataDir());
        }
        return standIns;
    }

    public synchronized void save(String name) {
        snapshots.save(name);
        stoppedNodes.put(name, parts.switches().stoppedNodes());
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
        snapshots.reset(name);
        if (faults != null || standIns != null) {
            // The next test must not get the permissions or webhooks of the last one, nor
            // informers that are still backing off from its conversion webhook.
            running.awaitWatches();
        }
    }

    @Override
    public void close() {
        snapshots.close();
    }
}
