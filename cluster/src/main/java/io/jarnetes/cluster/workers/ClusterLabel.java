package io.jarnetes.cluster.workers;

import io.jarnetes.cluster.spec.Worker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/**
 * Marks the containers and the network, or the volumes, of one cluster in Docker.
 *
 * @param cluster also the network's name, and the beginning of the other names
 */
public record ClusterLabel(String cluster) {

    /** The label of a container that is a worker, with its node's name. */
    static final String WORKER = "io.jarnetes.worker";

    /**
     * The label of the containers and the network. It depends only on the path, so a first start
     * finds those that a deleted directory has left. For volumes, see {@link WorkerVolumes}.
     */
    public static ClusterLabel of(Path dataDir) {
        return new ClusterLabel("jarnetes-" + shortHash(real(dataDir).toString()));
    }

    static Path real(Path dataDir) {
        try {
            return dataDir.toRealPath();
        } catch (IOException missing) {
            return dataDir.toAbsolutePath().normalize();
        }
    }

    static String shortHash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8))
                .toString()
                .substring(0, 8);
    }

    String text() {
        return "io.jarnetes.cluster=" + cluster;
    }

    String filter() {
        return "--filter=label=" + text();
    }

    /** The name of a worker's container, or of its volume. */
    String nameOf(Worker worker) {
        return cluster + "-" + worker.name();
    }

    /** The names of the workers' containers, whether they run or not. */
    public List<String> containers(Docker docker) {
        return docker.run(
                        "ps", "--all", filter(), "--filter=label=" + WORKER, "--format={{.Names}}")
                .lines()
                .sorted()
                .toList();
    }
}
