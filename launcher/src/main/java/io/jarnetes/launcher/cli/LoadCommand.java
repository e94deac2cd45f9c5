package io.jarnetes.launcher.cli;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.challenges.files.ChallengePolicy;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.workers.ClusterLabel;
import io.jarnetes.cluster.workers.Docker;
import io.jarnetes.cluster.workers.WorkerRules;
import io.jarnetes.kubemodel.simulated.WorkerAdvice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** {@code jarnetes load}: copies local images into the workers. */
public final class LoadCommand extends OwnCommand {

    private static final String USAGE =
            """
            Usage: jarnetes load IMAGE ... [--data-dir DIR | --cluster NAME]

            Copies images from Docker into all workers, so that Pods can use them without a registry.
            """;

    private static final String VARIABLE = "JARNETES_CLUSTER";

    private final Docker docker;
    private final Flag<String> dataDir = flags.dataDir("The directory given to `up --workers`.");
    private final Flag<String> cluster =
            flags.string(
                    "cluster",
                    "",
                    "The compose project of a lab with workers; or set " + VARIABLE + ".");

    public LoadCommand() {
        this(Docker.USUAL);
    }

    public LoadCommand(Docker docker) {
        super("load", USAGE);
        this.docker = docker;
    }

    @Override
    protected int run(Invocation invocation, List<String> images) throws IOException {
        if (images.isEmpty()) {
            throw new UserException("`load` needs the name of an image");
        }
        List<String> containers = containers(invocation.env());
        List<String> tagged = images.stream().map(this::tagged).toList();
        for (String container : containers) {
            docker.load(tagged, container, invocation.stop());
            invocation.out().println("loaded " + String.join(", ", tagged) + " into " + container);
        }
        if (tagged.stream().anyMatch(image -> image.endsWith(":latest"))) {
            invocation
                    .err()
                    .println(
                            "Pods pull the tag `latest` anyway, unless they have imagePullPolicy: IfNotPresent");
        }
        return 0;
    }

    private List<String> containers(Map<String, String> env) {
        if (cluster.changed() && dataDir.changed()) {
            throw new UserException("`load` takes --data-dir or --cluster, not both");
        }
        docker.requireEngine();
        String lab = dataDir.changed() ? "" : chosen(cluster, env.getOrDefault(VARIABLE, ""));
        Path dir = OwnFlags.directory(dataDir);
        List<String> containers =
                (lab.isEmpty() ? ClusterLabel.of(dir) : new ClusterLabel(lab)).containers(docker);
        if (containers.isEmpty()
                && lab.isEmpty()
                && Remembered.read(dir).workers().containers() > 0) {
            throw new UserException(
                    "the workers of %s don't run; start that cluster with --workers again"
                            .formatted(dir));
        }
        if (containers.isEmpty()) {
            WorkerAdvice advice =
                    lab.isEmpty()
                            ? WorkerRules.advice(dir, ChallengePolicy.orUsual(dir), env)
                            : WorkerAdvice.LAB;
            throw new UserException(
                    "%s has no workers that run; start them, or name their cluster with --data-dir or --cluster. %s"
                            .formatted(lab.isEmpty() ? dir : lab, advice.text()));
        }
        return containers;
    }

    /** Docker would save all tags of a name that has none, and no name for an ID or a digest. */
    private String tagged(String image) {
        String name = image.lastIndexOf(':') > image.lastIndexOf('/') ? image : image + ":latest";
        if (name.contains("sha256:") || docker.inspect("image", name, "{{.Id}}").isEmpty()) {
            throw new UserException(
                    "Docker has no image with the tag %s; build, pull or tag it first"
                            .formatted(name));
        }
        return name;
    }
}
