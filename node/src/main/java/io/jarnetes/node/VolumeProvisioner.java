package io.jarnetes.node;

import io.jarnetes.base.ServerTime;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.ReconcileLoop;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.ServiceAccountClients;
import io.jarnetes.kubeclient.StoppedException;
import io.jarnetes.kubeclient.Tasks;
import io.jarnetes.kubeclient.VolumeRules;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubeclient.informers.Informers;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.storage.PersistentVolume;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import io.jarnetes.kubemodel.objects.storage.StorageClass;
import io.jarnetes.net.kubeconfig.KubeConfig;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The external provisioner of volumes, simulated or on real workers: creates them for claims whose
 * StorageClass names it, expands them, and deletes released ones with the reclaim policy Delete. It
 * uses a ServiceAccount of its own, {@link VolumeSetup#ACCOUNT}.
 */
public final class VolumeProvisioner implements AutoCloseable {

    /** The name by which StorageClasses ask for simulated volumes. */
    static final String NAME = "jarnetes.io/simulated";

    private static final int WORKERS = 4;
    private static final Duration LOOK_AGAIN = Duration.ofMillis(500);

    /** A refusal is reported again, because events expire. */
    private static final Duration REFUSE_AGAIN = Duration.ofMinutes(10);

    private final ApiClient administrator;
    private final ServiceAccountClients accounts;
    private final ApiClient client;
    private final EventRecorder events;
    private final Informers informers;
    private final VolumeFolders folders;
    private final VolumeSetup setup;
    private final Log log;
    private final VolumeExpansion expansion;
    private final VolumeAttributes attributes;
    private final BypassedVolumes bypassed;
    private final ReconcileLoop<String> claims;
    private final ReconcileLoop<String> volumes;
    private final Thread thread;

    /** For each clone that is still to be provisioned, the key of its original. */
    private final Map<String, String> clones = new ConcurrentHashMap<>();

    /**
     * @param kubeconfig credentials of an administrator, with which the provisioner's account and
     *     the default StorageClass are set up
     * @throws IOException if the credentials can't be used
     */
    VolumeProvisioner(
            KubeConfig kubeconfig, String version, ServerTime time, Log log, Supervisor supervisor)
            throws IOException {
        this(kubeconfig, client -> new SimulatedFolders(), version, time, log, supervisor);
    }

    /**
     * A provisioner of folders on real workers, with an administrator's kubeconfig.
     *
     * @param forCourses whether its class is {@code local-path}, instead of the default one
     */
    public static VolumeProvisioner forWorkers(
            KubeConfig kubeconfig,
            boolean forCourses,
            ServerTime time,
            Log log,
            Supervisor supervisor)
            throws IOException {
        String version = SimulatedNodesConfig.KUBELET_VERSION;
        return new VolumeProvisioner(
                kubeconfig,
                client -> new WorkerFolders(client, forCourses),
                version,
                time,
                log,
                supervisor);
    }

    private VolumeProvisioner(
            KubeConfig kubeconfig,
            Function<ApiClient, VolumeFolders> foldersOf,
            String version,
            ServerTime time,
            Log log,
            Supervisor supervisor)
            throws IOException {
        Clock clock = time.clock();
        String agent = "storage-provisioner/" + version + " (jarnetes)";
        this.log = log;
        this.administrator = ApiClient.connect(kubeconfig, agent, new Metrics());
        ApiClient connection = ApiClient.connect(kubeconfig.anonymous(), agent, new Metrics());
        this.accounts = new ServiceAccountClients(administrator, connection, agent, time, log);
        this.client = accounts.of(VolumeSetup.ACCOUNT);
        this.folders = foldersOf.apply(client);
        this.events =
                new EventRecorder(
                        client,
                        EventRecorder.Style.CORE,
                        folders.provisioner(),
                        "",
                        clock,
                        log,
                        supervisor);
        this.informers = new Informers(client, log, supervisor);
        this.setup = new VolumeSetup(administrator, folders, log);
        this.expansion = new VolumeExpansion(client, events, clock);
        this.attributes = new VolumeAttributes(client, administrator, events);
        this.bypassed = new BypassedVolumes(client, informers, events);
        this.claims =
                new ReconcileLoop<>(
                        "volume-provisioner", WORKERS, time, log, supervisor, this::claim);
        this.volumes =
                new ReconcileLoop<>("volume-deleter", WORKERS, time, log, supervisor, this::volume);
        this.thread = Tasks.of("volume-provisioner", supervisor).thread(this::run);
    }

    /** Starts in the background; the API server may still be starting. */
    public void start() {
        thread.start();
    }

    private void run() {
        try {
            if (setup.await()) {
                follow();
            }
        } catch (StoppedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void follow() {
        Informer classes = informers.of(Resource.STORAGE_CLASSES);
        Informer known = informers.of(Resource.PERSISTENT_VOLUMES);
        Informer claimed = informers.of(Resource.PERSISTENT_VOLUME_CLAIMS);
        informers.awaitSynced();
        known.handle(
                Informer.Handler.of(object -> {
                    PersistentVolume volume = new PersistentVolume(object);
                    volumes.add(volume.name());
                    // The claim that is bound to this volume may have been seen first, and must be
                    // checked again.
                    if (volume.claimed()) {
                        claims.add(volume.claimKey());
                    }
                }));
        claimed.handle(Informer.Handler.of(claim -> claims.add(claim.key())));
        // A claim may also have been seen before its class.
        classes.handle(
                Informer.Handler.of(_ -> claimed.list().forEach(claim -> claims.add(claim.key()))));
        claims.start();
        volumes.start();
        log.info("Volumes are provisioned", "provisioner", folders.provisioner());
    }

    private void claim(String key) {
        clones.remove(key);
        clones.forEach((clone, original) -> {
            if (original.equals(key) && isBound(key)) {
                claims.add(clone);
            }
        });
        PersistentVolumeClaim claim =
                informers
                        .of(Resource.PERSISTENT_VOLUME_CLAIMS)
                        .get(key)
                        .map(PersistentVolumeClaim::new)
                        .orElse(null);
        if (claim == null || claim.deleting()) {
            folders.forget(key);
            return;
        }
        StorageClass storageClass =
                informers
                        .of(Resource.STORAGE_CLASSES)
                        .get(claim.className())
                        .map(StorageClass::new)
                        .orElse(null);
        String volume = claim.volumeName();
        if (!volume.isEmpty()) {
            folders.forget(key);
            informers
                    .of(Resource.PERSISTENT_VOLUMES)
                    .get(volume)
                    .filter(this::ours)
                    .ifPresent(ours -> change(claim, new PersistentVolume(ours)));
        } else if (storageClass != null
                && storageClass.provisioner().equals(folders.provisioner())
                && claim.annotation(VolumeRules.PROVISIONER).equals(folders.provisioner())
                && client.find(Resource.PERSISTENT_VOLUMES, "", ClaimedVolume.name(claim))
                        .isEmpty()) {
            provision(claim, storageClass);
        }
    }

    private boolean isBound(String key) {
        return informers
                .of(Resource.PERSISTENT_VOLUME_CLAIMS)
                .get(key)
                .filter(claim -> new PersistentVolumeClaim(claim).bound())
                .isPresent();
    }

    /** One change at a time: its write brings the claim back for the other. */
    private void change(PersistentVolumeClaim claim, PersistentVolume volume) {
        if (VolumeExpansion.isWanted(claim)) {
            expansion.expand(claim, volume);
        } else if (folders.provisioner().equals(NAME) && VolumeAttributes.isChanged(claim)) {
            attributes.modify(claim, volume);
        }
    }

    private void provision(PersistentVolumeClaim claim, StorageClass storageClass) {
        String host = null;
        if (storageClass.waitsForConsumer()) {
            String node = claim.annotation(VolumeRules.SELECTED_NODE);
            if (node.isEmpty()) {
                return;
            }
            host = hostName(client, node);
            if (host.isEmpty()) {
                chooseAgain(claim, storageClass, node);
                return;
            }
        }
        if (!DataSources.original(claim).isEmpty()) {
            clones.put(claim.key(), DataSources.original(claim));
        }
        Optional<String> refusal =
                claim.hasSelector()
                        ? Optional.of("claim.Spec.Selector is not supported")
                        : folders.refusal(claim, storageClass)
                                .or(() -> new DataSources(informers).refusal(claim));
        if (refusal.isPresent()) {
            failed(claim, storageClass, refusal.get());
            claims.addAfter(claim.key(), REFUSE_AGAIN);
        } else if (folders.create(claim)) {
            attributes.check(claim, "ProvisioningFailed");
            createVolume(claim, storageClass, host);
        } else {
            claims.addAfter(claim.key(), LOOK_AGAIN);
        }
    }

    private void createVolume(
            PersistentVolumeClaim claim, StorageClass storageClass, @Nullable String host) {
        events.normal(
                claim,
                "Provisioning",
                "External provisioner is provisioning volume for claim \"" + claim.key() + "\"");
        bypassed.report(List.of(claim), informers.of(Resource.PERSISTENT_VOLUMES).list());
        ObjectNode volume = ClaimedVolume.of(claim, storageClass, host);
        folders.describe(claim, volume);
        try {
            client.create(Resource.PERSISTENT_VOLUMES, "", volume);
        } catch (ApiException e) {
            if (!e.alreadyExists()) {
                failed(claim, storageClass, String.valueOf(e.getMessage()));
                throw e;
            }
        }
        events.normal(
                claim,
                "ProvisioningSucceeded",
                "Successfully provisioned volume " + ClaimedVolume.name(claim));
    }

    private void failed(PersistentVolumeClaim claim, StorageClass storageClass, String why) {
        events.warning(
                claim,
                "ProvisioningFailed",
                "failed to provision volume with StorageClass \"%s\": %s"
                        .formatted(storageClass.name(), why));
    }

    /**
     * The host name label of a node, by which volumes are tied to it; empty if there is no such
     * node.
     */
    static String hostName(ApiClient client, String node) {
        JsonNode nodes =
                client.get(
                                Resource.NODES.path()
                                        + "?fieldSelector=metadata.name%3D"
                                        + Resource.escape(node))
                        .path("items");
        for (JsonNode found : nodes) {
            String label = KubeObject.of((ObjectNode) found).label("kubernetes.io/hostname");
            return label.isEmpty() ? node : label;
        }
        return "";
    }

    /** Has the scheduler choose again, because the node that it chose no longer exists. */
    private void chooseAgain(PersistentVolumeClaim claim, StorageClass storageClass, String node) {
        failed(claim, storageClass, "node \"%s\" not found".formatted(node));
        ObjectNode tree = claim.copy();
        tree.withObjectProperty("metadata")
                .withObjectProperty("annotations")
                .remove(VolumeRules.SELECTED_NODE);
        client.update(Resource.PERSISTENT_VOLUME_CLAIMS, tree);
    }

    private boolean ours(KubeObject volume) {
        return volume.annotation(VolumeRules.PROVISIONED_BY).equals(folders.provisioner())
                && folders.owns(volume);
    }

    /** Deletes a released volume of ours, and reports another's that came after its claim. */
    private void volume(String name) {
        KubeObject volume = informers.of(Resource.PERSISTENT_VOLUMES).get(name).orElse(null);
        if (volume != null && ours(volume)) {
            reclaim(new PersistentVolume(volume));
        } else if (volume != null) {
            bypassed.report(
                    informers.of(Resource.PERSISTENT_VOLUME_CLAIMS).list(), List.of(volume));
        }
    }

    private void reclaim(PersistentVolume volume) {
        if (volume.phase().equals("Released")
                && volume.reclaimPolicy().equals("Delete")
                && !volume.deleting()) {
            VolumeRules.delete(client, volume);
        } else if (!folders.reclaim(volume)) {
            volumes.addAfter(volume.name(), LOOK_AGAIN);
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        claims.close();
        volumes.close();
        informers.close();
        events.close();
        accounts.close();
        administrator.close();
    }
}
