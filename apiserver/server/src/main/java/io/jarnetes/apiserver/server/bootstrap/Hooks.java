package io.jarnetes.apiserver.server.bootstrap;

import io.jarnetes.apiserver.server.health.HealthCheck;
import io.jarnetes.kubemodel.Trees;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Upstream's post-start hooks by name, in upstream's order: what must have happened before the
 * server is ready. Hooks that have nothing to do in this server are done from the start.
 */
public final class Hooks {

    static final String RBAC = "rbac/bootstrap-roles";
    static final String PRIORITY_CLASSES = "scheduling/bootstrap-system-priority-classes";
    static final String NAMESPACES = "start-system-namespaces-controller";
    static final String FLOW_CONTROL = "priority-and-fairness-config-producer";
    static final String KUBERNETES_SERVICE = "bootstrap-controller";
    static final String SERVICE_CIDR = "start-kubernetes-service-cidr-controller";
    static final String SERVICE_REPAIR = "start-service-ip-repair-controllers";
    static final String IDENTITY = "start-kube-apiserver-identity-lease-controller";
    static final String AUTHENTICATION = "start-cluster-authentication-info-controller";
    static final String TOKEN_TRACKING = "start-legacy-token-tracking-controller";
    static final String API_SERVICES = "kube-apiserver-autoregistration";

    /**
     * The informers of admission, authorization and authentication must have read the existing
     * objects.
     */
    public static final String INFORMERS = "generic-apiserver-start-informers";

    private static final List<String> FIRST =
            List.of(
                    "start-apiserver-admission-initializer",
                    INFORMERS,
                    "priority-and-fairness-config-consumer",
                    "priority-and-fairness-filter",
                    "storage-object-count-tracker-hook",
                    "start-apiextensions-informers",
                    "start-apiextensions-controllers",
                    // Requests that need the definitions wait for them, see CustomResources.
                    "crd-informer-synced",
                    NAMESPACES,
                    "peer-endpoint-reconciler-controller",
                    AUTHENTICATION,
                    IDENTITY,
                    "start-kube-apiserver-identity-lease-garbage-collector",
                    "storage-readiness",
                    TOKEN_TRACKING,
                    SERVICE_REPAIR,
                    RBAC,
                    PRIORITY_CLASSES,
                    FLOW_CONTROL,
                    KUBERNETES_SERVICE,
                    SERVICE_CIDR,
                    "aggregator-reload-proxy-client-cert",
                    "start-kube-aggregator-informers",
                    "apiservice-status-local-available-controller",
                    "apiservice-status-remote-available-controller",
                    "apiservice-registration-controller",
                    "apiservice-wait-for-first-sync",
                    "apiservice-discovery-controller",
                    API_SERVICES);
    private static final List<String> LAST =
            List.of("apiservice-openapi-controller", "apiservice-openapiv3-controller");

    private final Map<String, AtomicBoolean> done = new LinkedHashMap<>();
    private volatile Optional<String> secrets = Optional.of("the Secrets have not been read yet");
    private volatile boolean secretsRead;
    private volatile @Nullable DamageReport damage;

    /**
     * @param rbac whether an RBAC policy has to be created
     */
    public Hooks(boolean rbac) {
        FIRST.forEach(name -> done.put(name, new AtomicBoolean(true)));
        LAST.forEach(name -> done.put(name, new AtomicBoolean(true)));
        if (!rbac) {
            done.remove(RBAC);
        }
        List.of(
                        RBAC,
                        PRIORITY_CLASSES,
                        NAMESPACES,
                        FLOW_CONTROL,
                        KUBERNETES_SERVICE,
                        SERVICE_CIDR,
                        SERVICE_REPAIR,
                        IDENTITY,
                        AUTHENTICATION,
                        TOKEN_TRACKING,
                        API_SERVICES,
                        INFORMERS)
                .forEach(name -> Optional.ofNullable(done.get(name)).ifPresent(f -> f.set(false)));
    }

    /** Marks a hook as done. */
    public void finish(String name) {
        AtomicBoolean flag = done.get(name);
        if (flag != null) {
            flag.set(true);
        }
    }

    boolean finished(String name) {
        AtomicBoolean flag = done.get(name);
        return flag == null || flag.get();
    }

    /** Notes why the stored Secrets can't be read; empty once they can. */
    void secrets(Optional<String> failure) {
        secrets = failure;
        secretsRead = true;
    }

    /** Whether the first attempt to read the Secrets is over, whatever its result. */
    boolean secretsRead() {
        return secretsRead;
    }

    void damage(DamageReport report) {
        damage = report;
    }

    /** See {@link DamageReport}; empty until the bootstrap has begun. */
    public ObjectNode damage() {
        DamageReport report = damage;
        return report == null ? Trees.object() : report.tree();
    }

    /** Keeps a server that has started without a needed encryption key from getting requests. */
    public HealthCheck informerSync() {
        return new HealthCheck(
                "informer-sync",
                () -> finished(INFORMERS) ? secrets : Optional.of("informers not started yet"));
    }

    /** The checks of all hooks, with {@code autoregister-completion} at its place. */
    public List<HealthCheck> checks() {
        List<HealthCheck> checks = new java.util.ArrayList<>();
        done.forEach((name, flag) -> {
            if (name.equals(LAST.getFirst())) {
                checks.add(
                        new HealthCheck(
                                "autoregister-completion",
                                () ->
                                        finished(API_SERVICES)
                                                ? Optional.empty()
                                                : Optional.of("not finished")));
            }
            checks.add(HealthCheck.flag("poststarthook/" + name, flag));
        });
        return List.copyOf(checks);
    }
}
