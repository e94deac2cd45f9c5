package io.jarnetes.controllermanager.quota;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Quantity.Format;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.ResourceQuota;
import io.jarnetes.kubemodel.objects.networking.Service;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Writes status.hard and status.used. */
public final class ResourceQuotaController {

    private static final String ACCOUNT = "resourcequota-controller";

    /** The resources that {@code count/<name>} and the older short names can refer to. */
    private static final List<Resource> COUNTED =
            List.of(
                    Resource.PODS,
                    Resource.SERVICES,
                    Resource.SECRETS,
                    Resource.CONFIG_MAPS,
                    Resource.REPLICATION_CONTROLLERS,
                    Resource.RESOURCE_QUOTAS,
                    Resource.PERSISTENT_VOLUME_CLAIMS,
                    Resource.DEPLOYMENTS,
                    Resource.REPLICA_SETS,
                    Resource.STATEFUL_SETS,
                    Resource.DAEMON_SETS,
                    Resource.JOBS,
                    Resource.CRON_JOBS);

    private final ApiClient client;
    private final Informer quotas;
    private final Map<Resource, Informer> counted = new HashMap<>();
    private final Keyed keyed;
    private final Duration period;

    private ResourceQuotaController(ControllerContext context) {
        this.client = context.client(ACCOUNT);
        this.period = context.settings().get(Tunable.QUOTA_PERIOD);
        this.quotas = context.informer(Resource.RESOURCE_QUOTAS);
        this.keyed =
                new Keyed(context, "resourcequota", Tunable.QUOTA_SYNCS, this::reconcile)
                        .needs(quotas);
        quotas.handle(new NewLimits());
        for (Resource resource : COUNTED) {
            Informer informer = context.informer(resource);
            counted.put(resource, informer);
            keyed.needs(informer);
            informer.handle(new Replenishment());
        }
    }

    public static Controller start(ControllerContext context) {
        return new ResourceQuotaController(context).keyed.start();
    }

    /**
     * Recalculates when the limits of a quota change. Changes of its usage are ignored, because the
     * API server writes them for new objects.
     */
    private final class NewLimits implements Informer.Handler {

        @Override
        public void added(KubeObject quota) {
            keyed.add(quota.key());
        }

        @Override
        public void updated(KubeObject before, KubeObject after) {
            if (!Trees.same(before.spec(), after.spec())) {
                keyed.add(after.key());
            }
        }

        @Override
        public void deleted(KubeObject quota) {}
    }

    /** Recalculates when objects are deleted and when pods finish. */
    private final class Replenishment implements Informer.Handler {

        @Override
        public void added(KubeObject object) {}

        @Override
        public void updated(KubeObject before, KubeObject after) {
            if (after.kind().equals("Pod")
                    && new Pod(after).finished()
                    && !new Pod(before).finished()) {
                deleted(after);
            }
        }

        @Override
        public void deleted(KubeObject object) {
            quotas.list(object.namespace()).forEach(quota -> keyed.addPaced(quota.key()));
        }
    }

    private void reconcile(String key) {
        ResourceQuota quota = quotas.get(key).map(ResourceQuota::new).orElse(null);
        if (quota == null) {
            keyed.read(key, 0);
            return;
        }
        keyed.read(key, objects(Resource.PODS, quota.namespace()).size());
        keyed.addAfter(key, period);
        ObjectNode used = Trees.object();
        for (var entry : quota.hard().properties()) {
            BigDecimal amount = used(quota, entry.getKey());
            if (amount != null) {
                boolean binary = Quantity.at(entry.getValue()).format() == Format.BINARY_SI;
                Format format = binary ? Format.BINARY_SI : Format.DECIMAL_SI;
                used.put(entry.getKey(), Quantity.of(amount, format).text());
            }
        }
        ObjectNode status = Json.of("hard", quota.hard().deepCopy(), "used", used);
        client.updateStatus(Resource.RESOURCE_QUOTAS, quota, status);
    }

    /** The usage of one limit; null if its name is unknown. */
    private @Nullable BigDecimal used(ResourceQuota quota, String name) {
        String namespace = quota.namespace();
        if (name.startsWith("count/")) {
            Resource resource = named(name.substring("count/".length()));
            return resource == null
                    ? null
                    : BigDecimal.valueOf(objects(resource, namespace).size());
        }
        if (name.startsWith("services")) {
            return Usage.services(name, Service.all(objects(Resource.SERVICES, namespace)));
        }
        if (name.endsWith("persistentvolumeclaims") || name.endsWith("requests.storage")) {
            return Usage.claims(
                    name,
                    PersistentVolumeClaim.all(
                            objects(Resource.PERSISTENT_VOLUME_CLAIMS, namespace)));
        }
        Resource resource = named(name);
        if (resource != null && !resource.equals(Resource.PODS)) {
            return BigDecimal.valueOf(objects(resource, namespace).size());
        }
        return Usage.pods(
                name,
                objects(Resource.PODS, namespace).stream()
                        .map(Pod::new)
                        .filter(pod -> Usage.inScope(quota, pod))
                        .toList());
    }

    private static @Nullable Resource named(String groupResource) {
        for (Resource resource : COUNTED) {
            if (resource.groupResource().equals(groupResource)) {
                return resource;
            }
        }
        return null;
    }

    private List<KubeObject> objects(Resource resource, String namespace) {
        Informer informer = counted.get(resource);
        return informer == null ? List.of() : informer.list(namespace);
    }
}
