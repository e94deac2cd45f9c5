package io.jarnetes.apiserver.server.bootstrap;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.core.services.Services;
import io.jarnetes.apiserver.server.registry.managedfields.ServerSideApply;
import io.jarnetes.apiserver.server.storage.Storage;
import io.jarnetes.apiserver.server.storage.UnreadableValueException;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.IpAddress;
import io.jarnetes.net.Urls;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates the objects that every cluster has from the start, each part on its own thread, and
 * renews those that expire. A part that fails is tried again until it succeeds.
 */
@Singleton
public final class Bootstrap implements AutoCloseable {

    private static final Duration RENEW = Duration.ofSeconds(10);
    private static final Duration NAMESPACES = Duration.ofMinutes(1);
    private static final Duration FLOWS = Duration.ofMinutes(1);
    private static final Duration AUTHENTICATION = Duration.ofSeconds(2);
    private static final Duration IDENTITIES = Duration.ofHours(1);
    private static final Duration LATER = Duration.ofSeconds(1);

    /**
     * When to load the caches and the CustomResourceDefinitions that no request has needed yet.
     * Controllers that start at the same time need the processors first, and ask for most of it
     * anyway.
     */
    private static final Duration UNASKED = Duration.ofSeconds(5);

    private final Settings settings;
    private final Hooks hooks;
    private final Clock clock;
    private final Log log;
    private final Registry registry;
    private final Storage storage;
    private final TreeCodec codec;
    private final ServerSideApply applier;
    private final MediaType stored;
    private final ResourceTable table;
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final Seeder seeder;
    private final Steps steps;
    private volatile @Nullable KubernetesEndpoints endpoints;

    /**
     * The settings that differ between servers.
     *
     * @param rbac whether the RBAC authorizer is on, so that its policy is needed
     * @param advertise where clients reach this server; loopback addresses are never published
     * @param port the port on which it listens
     * @param publish whether this server becomes an endpoint of the Service kubernetes
     * @param serviceCidrs {@code --service-cluster-ip-range}
     * @param nodePort the node port of the {@code kubernetes} Service; 0 for none
     * @param host this machine's name
     * @param authentication data of ConfigMap extension-apiserver-authentication; empty for none
     * @param flowChanges raised when FlowSchemas or priority levels have changed
     */
    public record Settings(
            boolean rbac,
            InetAddress advertise,
            int port,
            boolean publish,
            List<String> serviceCidrs,
            int nodePort,
            String host,
            Supplier<Map<String, String>> authentication,
            Signal flowChanges) {}

    @Inject
    public Bootstrap(
            Registry registry,
            Storage storage,
            TreeCodec codec,
            ServerSideApply applier,
            MediaType stored,
            ResourceTable table,
            Settings settings,
            Hooks hooks,
            Supervisor supervisor,
            Clock clock,
            Log log) {
        this.settings = settings;
        this.hooks = hooks;
        this.clock = clock;
        this.log = log;
        this.registry = registry;
        this.storage = storage;
        this.codec = codec;
        this.applier = applier;
        this.stored = stored;
        this.table = table;
        this.seeder = new Seeder(registry, executor);
        this.steps = new Steps(hooks, supervisor, log);
    }

    /**
     * Starts; {@link Hooks} show the progress.
     *
     * @param definitions begins to read the CustomResourceDefinitions; called some seconds after
     *     the rest is done
     */
    public void start(Runnable definitions) {
        hooks.damage(new DamageReport(storage, seeder, hooks, settings.rbac));
        steps.loop("namespaces", Hooks.NAMESPACES, NAMESPACES, this::namespaces);
        if (settings.rbac) {
            steps.once("rbac", Hooks.RBAC, () -> new RbacBootstrap(seeder).run());
        }
        steps.once(
                "priority-classes",
                Hooks.PRIORITY_CLASSES,
                () ->
                        seeder.createMissing(
                                SystemObjects.SCHEDULING,
                                "priorityclasses",
                                SystemObjects.priorityClasses()));
        FlowControlBootstrap flows = new FlowControlBootstrap(seeder, applier, clock);
        steps.once(
                "flow-control",
                Hooks.FLOW_CONTROL,
                () -> {
                    flows.run();
                    // Before readiness, so that a snapshot of a new cluster has the statuses.
                    flows.statuses();
                    steps.afterwards("flow-control-status", LATER, () -> keep(flows));
                });
        services();
        kubernetesEndpoints();
        steps.loop(
                "config-maps",
                Hooks.AUTHENTICATION,
                AUTHENTICATION,
                new TrustedClients(seeder, settings.authentication, Clock.systemUTC())::renew);
        steps.aside("secrets", this::secrets);
        steps.once("token-tracking", Hooks.TOKEN_TRACKING, this::tokenTracking);
        steps.once("api-services", Hooks.API_SERVICES, this::apiServices);
        identity();
        steps.afterwards("definitions", UNASKED, definitions);
        steps.afterwards("caches", UNASKED, storage::loadCaches);
        steps.allBegun();
    }

    /** Keeps the objects of flow control as they have to be, until the server stops. */
    private void keep(FlowControlBootstrap flows) {
        settings.flowChanges.clear();
        flows.statuses();
        steps.whenever("flow-control-status", settings.flowChanges::await, flows::statuses);
        steps.whenever("flow-control-objects", () -> Steps.sleep(FLOWS), flows::keep);
    }

    private void services() {
        WarningEvents warnings = new WarningEvents(seeder, clock, log);
        KubernetesService service = new KubernetesService(seeder, settings, warnings, clock);
        steps.loop("service-cidr", Hooks.SERVICE_CIDR, RENEW, service::renew);
        steps.loop(
                "service-repair",
                Hooks.SERVICE_REPAIR,
                RENEW,
                Services.repair(registry, clock, warnings)::run);
    }

    /**
     * Succeeds once the Secrets can be decrypted. Other damage doesn't depend on this server's
     * flags.
     */
    private void secrets() {
        try {
            seeder.store("", "secrets").list(RequestContext.internal(""), ListOptions.CACHED);
        } catch (ApiException e) {
            String why = String.valueOf(e.getMessage());
            if (UnreadableValueException.in(e).orElseThrow(() -> e).undecryptable()) {
                hooks.secrets(Optional.of(why));
                throw new IllegalStateException(
                        "not ready, because --encryption-provider-config lacks a key: " + why);
            }
        }
        hooks.secrets(Optional.empty());
    }

    private void namespaces() {
        seeder.createMissing("", "namespaces", SystemObjects.namespaces());
    }

    /**
     * Publishes where the {@code kubernetes} Service leads, without waiting for the Service itself.
     */
    private void kubernetesEndpoints() {
        if (!settings.publish || settings.advertise.isLoopbackAddress()) {
            // Endpoints may not hold loopback addresses: upstream's validation refuses them.
            hooks.finish(Hooks.KUBERNETES_SERVICE);
            return;
        }
        KubernetesEndpoints reconciler =
                new KubernetesEndpoints(
                        storage.kv(),
                        codec,
                        stored,
                        storage.prefix(),
                        seeder,
                        IpAddress.text(settings.advertise.getAddress()),
                        settings.port);
        endpoints = reconciler;
        steps.renew("endpoints", Hooks.KUBERNETES_SERVICE, RENEW, reconciler::renew);
    }

    private void tokenTracking() {
        String name = "kube-apiserver-legacy-service-account-token-tracking";
        if (seeder.get("", "configmaps", "kube-system", name).isEmpty()) {
            String today = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).toString();
            seeder.create(
                    "",
                    "configmaps",
                    SystemObjects.configMap("kube-system", name, Map.of("since", today)));
        }
    }

    /** Also removes those of the versions that {@code --runtime-config} has turned off. */
    private void apiServices() {
        String group = SystemObjects.API_REGISTRATION;
        List<ObjectNode> wanted = SystemObjects.apiServices(table);
        List<String> names = wanted.stream().map(Trees::name).toList();
        seeder.existing(group, "apiservices")
                .forEach((name, found) -> {
                    if (!names.contains(name)
                            && Trees.text(
                                            found,
                                            "metadata",
                                            "labels",
                                            "kube-aggregator.kubernetes.io/automanaged")
                                    .equals("onstart")) {
                        seeder.delete(group, "apiservices", found);
                    }
                });
        seeder.createMissing(group, "apiservices", wanted);
    }

    private void identity() {
        String name = Identity.name(settings.host);
        String holder = name + "_" + UUID.randomUUID();
        String peer = Urls.hostPort(IpAddress.text(settings.advertise.getAddress()), settings.port);
        steps.renew("identity", Hooks.IDENTITY, RENEW, () -> renewIdentity(name, holder, peer));
        Runnable removal = () -> removeIdentities(name);
        steps.afterwards("identities", LATER, removal);
        steps.whenever("identities", () -> Steps.sleep(IDENTITIES), removal);
    }

    /** Deletes the Leases of servers that are gone, or have another host name now. */
    private void removeIdentities(String own) {
        String group = SystemObjects.COORDINATION;
        seeder.existing(group, "leases").values().stream()
                .filter(lease ->
                        !Trees.name(lease).equals(own) && Identity.expired(lease, clock.instant()))
                .forEach(lease -> seeder.delete(group, "leases", lease));
    }

    private void renewIdentity(String name, String holder, String peer) {
        ObjectNode lease = Identity.lease(name, settings.host, holder, peer, clock.instant());
        String group = SystemObjects.COORDINATION;
        if (seeder.get(group, "leases", "kube-system", name).isEmpty()
                && seeder.create(group, "leases", lease)) {
            return;
        }
        seeder.update(
                group,
                "leases",
                "kube-system",
                name,
                current -> {
                    ObjectNode next = current == null ? lease : current;
                    next.set("spec", lease.path("spec"));
                    Trees.child(Trees.child(next, "metadata"), "annotations")
                            .put("kubernetes.io/peer-advertise-address", peer);
                    return next;
                });
    }

    /** Removes this server from the endpoints of the {@code kubernetes} Service, and stops. */
    @Override
    public void close() {
        steps.close();
        KubernetesEndpoints reconciler = endpoints;
        if (reconciler != null) {
            try {
                reconciler.remove();
            } catch (RuntimeException e) {
                log.warn(
                        "can't remove this server from the endpoints of the kubernetes Service",
                        "err",
                        e);
            }
        }
        executor.shutdownNow();
    }
}
