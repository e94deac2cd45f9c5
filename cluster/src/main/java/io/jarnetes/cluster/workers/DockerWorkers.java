package io.jarnetes.cluster.workers;

import io.jarnetes.base.Program;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.directory.WorkerFiles;
import io.jarnetes.cluster.network.BindAddress;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.Worker;
import io.jarnetes.cluster.spec.WorkerOptions;
import io.jarnetes.cluster.text.StartProgress;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.kubemodel.simulated.WorkerAdvice;
import io.jarnetes.os.Platform;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** All that one control plane has in Docker. Without {@code --workers} it never calls Docker. */
public final class DockerWorkers {

    private final Docker docker;
    private final Path dataDir;
    private WorkerOptions options = WorkerOptions.NONE;
    private String image = "";
    private boolean fresh;
    private boolean temporary;

    /** Null until something may have been created. */
    private @Nullable ClusterLabel label;

    /** Null until {@link #takeVolumes}. */
    private @Nullable WorkerVolumes volumes;

    public DockerWorkers(Path dataDir) {
        this(Docker.USUAL, dataDir);
    }

    DockerWorkers(Docker docker, Path dataDir) {
        this.docker = docker;
        this.dataDir = dataDir;
    }

    /**
     * Provides the image and the network.
     *
     * @return the options with this machine's address in that network
     */
    public WorkerOptions prepare(
            WorkerOptions asked, StartProgress progress, CompletableFuture<Void> stop) {
        if (asked.containers() == 0) {
            return asked;
        }
        requireLocalEngine();
        Remembered before = Remembered.read(dataDir).finished();
        ClusterLabel own = ClusterLabel.of(dataDir);
        label = own;
        fresh = !before.exists();
        options = asked.at(provideNetwork(own, before.workers().address(), asked.isolated()));
        if (!BindAddress.of(options.address()).isUsable()) {
            throw unsuitable("this engine's networks are on another machine");
        }
        image =
                asked.image().isEmpty()
                        ? WorkerImage.provide(
                                docker,
                                System.getenv().getOrDefault("JARNETES_IMAGE", ""),
                                DataDirectory.logs(dataDir),
                                progress,
                                stop)
                        : asked.image();
        if (docker.inspect("image", image, "{{.Id}}").isEmpty()) {
            throw new UserException(
                    "--worker-image %s: Docker has no such image; build or pull it first"
                            .formatted(image));
        }
        return options;
    }

    /**
     * Chooses the workers' volumes, and removes the containers that this start can't take over.
     * Call it once the data directory holds a cluster.
     */
    public void takeVolumes() {
        if (label == null) {
            return;
        }
        volumes =
                (fresh ? WorkerVolumes.create(dataDir) : WorkerVolumes.of(dataDir))
                        .takeFor(dataDir, docker, image);
        temporary = fresh && Remembered.read(dataDir).lastStart().temporary();
        List<String> usable = new ArrayList<>();
        for (Worker worker : options.inContainers()) {
            for (String user : volumes.users(docker, worker)) {
                if (!user.equals(label.nameOf(worker))) {
                    throw new UserException(
                            "the volume of %s is in use by the container %s, perhaps from before this cluster was moved; stop that with `docker stop %s`"
                                    .formatted(worker.name(), user, user));
                }
                usable.add(user);
            }
        }
        label.containers(docker).stream()
                .filter(name -> !usable.contains(name))
                .forEach(name -> docker.run("rm", "--force", name));
    }

    private String provideNetwork(ClusterLabel own, String formerGateway, boolean isolated) {
        WorkerNetwork network = new WorkerNetwork(docker, own, isolated);
        if (!fresh && network.exists(formerGateway)) {
            return formerGateway;
        }
        remove(own);
        return network.create(formerGateway);
    }

    private void requireLocalEngine() {
        if (!Platform.current().runsContainers()) {
            throw unsuitable("this isn't Linux");
        }
        docker.requireEngine();
        String engine = docker.run("info", "--format={{.OperatingSystem}} {{.SecurityOptions}}");
        if (engine.contains("Docker Desktop")) {
            throw unsuitable("this is Docker Desktop");
        }
        if (engine.contains("name=rootless") || engine.contains("name=userns")) {
            throw new UserException(
                    "real workers need an engine whose containers run as root, and this one is rootless or remaps users");
        }
    }

    private static UserException unsuitable(String why) {
        return new UserException(
                "--workers needs Docker Engine on this Linux machine, and %s. %s"
                        .formatted(why, WorkerAdvice.LAB.text()));
    }

    /** The given components, and one for each container. Only {@link #program} can run those. */
    public List<CommandLines.Line> addTo(List<CommandLines.Line> others) {
        List<CommandLines.Line> lines = new ArrayList<>(others);
        for (Worker worker : options.inContainers()) {
            lines.add(new CommandLines.Line(worker.name(), worker.name(), List.of(), Map.of()));
        }
        return lines;
    }

    /** The program of a component, if that is a container. */
    public Optional<Program> program(String component) {
        for (Worker worker : options.inContainers()) {
            if (label != null && volumes != null && worker.name().equals(component)) {
                return Optional.of(
                        new WorkerContainer(
                                docker,
                                label,
                                volumes,
                                worker,
                                image,
                                new WorkerFiles(dataDir).join(),
                                options.isolated()));
            }
        }
        return Optional.empty();
    }

    /**
     * Removes the containers and the network. The volumes stay, with the Pods' data and images,
     * unless the cluster is a temporary one.
     */
    public void close(StartProgress progress) {
        release(temporary, progress);
    }

    /** Cleans up after a start that has failed; a first one leaves no volumes either. */
    public void discard(StartProgress progress) {
        release(fresh, progress);
    }

    private void release(boolean withVolumes, StartProgress progress) {
        try {
            if (label != null) {
                remove(label);
            }
            if (withVolumes && volumes != null) {
                volumes.delete(docker);
            }
            label = null;
        } catch (UserException e) {
            progress.notice(
                    "the workers weren't removed, and `jarnetes stop` tries again: "
                            + e.getMessage());
        }
    }

    /**
     * Removes the containers and the network of a killed control plane; false if there were none.
     */
    public boolean removeLeftovers() {
        if (Remembered.read(dataDir).workers().containers() == 0) {
            return false;
        }
        docker.requireEngine();
        return remove(ClusterLabel.of(dataDir));
    }

    private boolean remove(ClusterLabel own) {
        own.containers(docker).forEach(name -> docker.run("rm", "--force", name));
        String found = docker.run("network", "ls", "--quiet", own.filter());
        found.lines().forEach(name -> docker.run("network", "rm", name));
        return !found.isEmpty();
    }

    /** The lines that {@code up} adds when it is ready. */
    public static String readyText(ClusterSpec options) {
        if (options.workers().containers() == 0) {
            return "";
        }
        return "Then also:   docker volume rm $(docker volume ls -q %s)\n"
                .formatted(WorkerVolumes.of(options.dataDir()).label().filter());
    }
}
