package io.jarnetes.cluster.workers;

import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.PrivateFile;
import io.jarnetes.cluster.spec.Worker;
import io.jarnetes.cluster.text.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The Docker volumes of one cluster's workers, which hold its PVs. The data directory records their
 * name, so they follow it when it is moved, and a new cluster at its former path leaves them alone.
 *
 * @param label of the volumes; that of the containers and the network follows from the path
 * @param home where the data directory was at its last start
 */
record WorkerVolumes(ClusterLabel label, Path home) {

    private static final String FILE = "jarnetes.volumes";

    /** A worker's folder with the PVs. It fetches or builds everything else again. */
    private static final String COPY =
            "[ ! -d /from/lib/jarnetes ] || { mkdir -p /to/lib && cp -a /from/lib/jarnetes /to/lib/; }";

    /** Volumes that no other cluster has. */
    static WorkerVolumes create(Path dataDir) {
        String id = UUID.randomUUID().toString().substring(0, 13);
        return new WorkerVolumes(new ClusterLabel("jarnetes-" + id), ClusterLabel.real(dataDir));
    }

    /** Those of an existing cluster. Without a record, they are named after the path. */
    static WorkerVolumes of(Path dataDir) {
        return recorded(dataDir)
                .orElseGet(() ->
                        new WorkerVolumes(ClusterLabel.of(dataDir), ClusterLabel.real(dataDir)));
    }

    private static Optional<WorkerVolumes> recorded(Path dataDir) {
        Path file = dataDir.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            String[] lines = Files.readString(file).split("\n", 2);
            if (lines.length < 2 || !lines[0].matches("jarnetes-[-0-9a-f]+")) {
                throw new UserException(
                        file
                                + " is damaged: its first line must be the label io.jarnetes.cluster of the workers' Docker volumes, and its second this directory's path");
            }
            return Optional.of(
                    new WorkerVolumes(
                            new ClusterLabel(lines[0]), Path.of(lines[1].replaceFirst("\n$", ""))));
        } catch (IOException e) {
            throw UserException.because(file + " can't be read", e);
        }
    }

    /**
     * Records the volumes in the data directory. If that is a copy, it gets volumes of its own with
     * the same PVs, because deleting a PVC there must not erase the original's data.
     */
    WorkerVolumes takeFor(Path dataDir, Docker docker, String image) {
        Path here = ClusterLabel.real(dataDir);
        boolean isCopy =
                !ClusterLabel.real(home).equals(here)
                        && recorded(home).filter(other -> other.label.equals(label)).isPresent();
        WorkerVolumes own =
                isCopy ? copyTo(create(dataDir), docker, image) : new WorkerVolumes(label, here);
        try {
            PrivateFile.writeDurably(
                    dataDir.resolve(FILE), own.label.cluster() + "\n" + here + "\n");
        } catch (IOException e) {
            throw DataDirectory.unwritable(e);
        }
        return own;
    }

    private WorkerVolumes copyTo(WorkerVolumes other, Docker docker, String image) {
        for (String from : names(docker)) {
            String to = other.label.cluster() + from.substring(label.cluster().length());
            other.provide(docker, to);
            docker.run(
                    "run",
                    "--rm",
                    "--network=none",
                    "--volume=" + from + ":/from:ro",
                    "--volume=" + to + ":/to",
                    "--entrypoint=sh",
                    "--",
                    image,
                    "-c",
                    COPY);
        }
        return other;
    }

    String nameOf(Worker worker) {
        return label.nameOf(worker);
    }

    void provide(Docker docker, String name) {
        docker.run("volume", "create", "--label=" + label.text(), name);
    }

    /** The running containers that have mounted a worker's volume. */
    List<String> users(Docker docker, Worker worker) {
        return docker.run("ps", "--filter=volume=" + nameOf(worker), "--format={{.Names}}")
                .lines()
                .toList();
    }

    void delete(Docker docker) {
        names(docker).forEach(name -> docker.run("volume", "rm", name));
    }

    private List<String> names(Docker docker) {
        return docker.run("volume", "ls", "--quiet", label.filter()).lines().toList();
    }
}
