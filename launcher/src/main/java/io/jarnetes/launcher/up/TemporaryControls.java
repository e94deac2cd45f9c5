package io.jarnetes.launcher.up;

import io.jarnetes.base.Program;
import io.jarnetes.launcher.cluster.CommandLines;
import io.jarnetes.launcher.cluster.Switches;
import io.jarnetes.launcher.reset.Snapshots;
import io.jarnetes.launcher.temporary.TestControls;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.pki.PkiDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What only a temporary control plane allows. Its {@link TestControls} are made on first use. */
public final class TemporaryControls {

    private final Path dir;
    private final ProgramStarter.Parts parts;
    private final ProgramStarter starter;
    private final CommandLines lines;
    private final Switches switches;
    private @Nullable TestControls tests;

    TemporaryControls(
            Path dir,
            ProgramStarter.Parts parts,
            ProgramStarter starter,
            CommandLines lines,
            Switches switches) {
        this.dir = dir;
        this.parts = parts;
        this.starter = starter;
        this.lines = lines;
        this.switches = switches;
    }

    public void save(String name) {
        tests().save(name);
    }

    public void reset(String name) {
        tests().reset(name);
    }

    public void advance(Duration by) {
        requireTemporary();
        parts.time().advance(by);
    }

    private void requireTemporary() {
        if (!parts.options().temporary()) {
            throw new UserException(
                    "only a temporary control plane can save and reset its state and move its time:"
                            + " start it with `up --temporary`");
        }
    }

    public synchronized TestControls tests() {
        requireTemporary();
        if (tests == null) {
            List<Program> running = starter.running();
            PkiDirectory pki = parts.credentials().pki();
            tests =
                    new TestControls(
                            new TestControls.Parts(
                                    running,
                                    lines,
                                    pki,
                                    switches,
                                    starter.overrides(),
                                    parts.time().clock(),
                                    dir),
                            new Snapshots(
                                    lines.etcdEndpoints(),
                                    parts.options().insecureEtcd() ? null : pki,
                                    running));
        }
        return tests;
    }

    synchronized void close() {
        if (tests != null) {
            tests.close();
        }
    }
}
