package io.jarnetes.testing;

import static io.jarnetes.testing.JarnetesCluster.PATIENCE;
import static io.jarnetes.testing.JarnetesCluster.SILENCE_LIMIT;
import static io.jarnetes.testing.JarnetesCluster.START;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts the process of a {@link JarnetesCluster}, and prepares the state that tests begin with.
 */
final class ClusterStart {

    private ClusterStart() {}

    static JarnetesCluster start(ClusterSettings settings) {
        VersionConflict.requireOneFabric8();
        try {
            return launch(settings);
        } catch (RuntimeException | Error e) {
            VersionConflict.check(e);
            throw e;
        }
    }

    private static JarnetesCluster launch(ClusterSettings settings) {
        ServerRuntime runtime = RuntimeFinder.find();
        Path dir;
        try {
            dir = Files.createTempDirectory("jarnetes-").toRealPath();
        } catch (IOException e) {
            throw new JarnetesException(
                    "the data directory of the control plane can't be created: " + e.getMessage(),
                    e);
        }
        List<String> command = new ArrayList<>(runtime.command());
        command.addAll(settings.command(dir.toString()));
        Clients.loadClasses();
        ServerProcess server = ServerProcess.start(command, SILENCE_LIMIT);
        JarnetesCluster cluster;
        try {
            cluster = new JarnetesCluster(dir, runtime, settings, server);
        } catch (RuntimeException | Error e) {
            try (server) {
                // A start that fails removes its keys, and has the better message.
                server.awaitReady(SILENCE_LIMIT);
            }
            throw e;
        }
        try {
            server.awaitReady(SILENCE_LIMIT);
            EmulatedVersion.of(settings)
                    .ifPresent(version -> EmulatedVersion.require(version, cluster.admin()));
            ServerNotes.record(server, SILENCE_LIMIT);
            Manifests.load(cluster, settings.load(), () -> cluster.save(START), PATIENCE);
            cluster.save(START);
            return cluster;
        } catch (RuntimeException | Error e) {
            // The logs stay, because the message may name them.
            cluster.stop();
            throw e;
        }
    }
}
