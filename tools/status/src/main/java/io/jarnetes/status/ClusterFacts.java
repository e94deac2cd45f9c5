package io.jarnetes.status;

import io.jarnetes.cluster.observe.ComponentHealth;
import io.jarnetes.cluster.state.ComponentEntry;
import io.jarnetes.cluster.state.Fault;
import io.jarnetes.pki.PkiCheck;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The components' health, the records of {@code up}, and the files in the data directory. */
public interface ClusterFacts {
    /**
     * @param inLab whether the cluster runs in a container of Compose
     * @param switchedOff the controllers that Deployments need, but that don't run
     */
    record Setup(
            boolean insecureEtcd,
            boolean inLab,
            boolean workers,
            List<String> addons,
            List<String> switchedOff) {}

    /**
     * @param elsewhere whether the file in use is in another container
     */
    record KeyFiles(Path inUse, Path usual, boolean elsewhere, boolean checkedByApiServer) {}

    /**
     * @param fault why the file in use is invalid; empty if it is valid
     * @param anyKey whether it or one of its copies has a key
     */
    record KeyContent(String fault, boolean onlySecrets, boolean anyKey) {}

    /**
     * @param lastHealthy the file itself if the saved copy is invalid, which an earlier release may
     *     have run
     * @param unusable why the file is missing or invalid; empty if it is valid
     * @param copies other files in its folder with another version of the Pod
     * @param edits since the component was last healthy
     */
    record StaticPod(
            Path file,
            Path lastHealthy,
            String unusable,
            List<Path> copies,
            List<String> edits,
            boolean changesAccess,
            boolean mayDisconnect,
            boolean lacksEncryption) {}

    Setup setup();

    Instant now();

    /** Whether {@code up} has been ready since it started. */
    boolean wasReady();

    /** The names in the table, beginning with etcd's members. */
    List<String> components();

    ComponentHealth health(String component);

    /** The components that don't run, or have ended before. */
    List<ComponentEntry> ended();

    /** What was done on purpose, by the name of the member or node. */
    Map<String, Set<Fault>> faults();

    /** Whether the disk of the data directory refuses a small new file. */
    boolean diskIsFull();

    /** Why {@code up} would now refuse its own {@code --bind-address}. */
    Optional<String> addressFault();

    /** The backups and old folders that existed when {@code up} started this cluster empty. */
    List<Path> earlierCopies();

    boolean exists(Path file);

    long modifiedMillis(Path file);

    /** An exercise may have switched the kubeconfig to another user, or another cluster. */
    boolean hasOwnContext();

    /**
     * @param thorough whether to verify every signature, which is too slow for a healthy cluster
     */
    List<PkiCheck.Fault> certificateFaults(boolean thorough);

    /** Whether a component reads one of the faulty files. */
    boolean certificatesBlock();

    KeyFiles keyFiles();

    KeyContent keyContent();

    /** The user's own encryption configurations at earlier starts, newest first. */
    List<Path> formerKeyFiles();

    /** The flags that repeat this start; empty if only its owner may restart it, as in a lab. */
    List<String> restartFlags();

    /** A program's manifests in which the user has edited a flag. */
    List<Path> manifestsThatSet(String program, String flag);

    /** The components that have manifests; none without static Pods. */
    List<String> staticPods();

    StaticPod staticPod(String component);

    /** About files and fields that have no effect. */
    List<String> manifestWarnings();

    /** A sentence about the flags in which a manifest differs from ours. */
    Optional<String> overrides(String component);
}
