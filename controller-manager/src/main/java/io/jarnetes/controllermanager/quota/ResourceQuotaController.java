package io.jarnetes.controllermanager.quota;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Discovery;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.PodResources;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.ResourceQuota;
import io.jarnetes.kubemodel.quota.QuotaUsage;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** Writes status.hard and status.used. */
public final class ResourceQuotaController {

    private static final String ACCOUNT = "resourcequota-controller";

    /** The key for looking at the served resources. Keys of quotas have a slash. */
    private static final String DISCOVER = "resources";

    private static final Duration DISCOVERY_PERIOD = Duration.ofSeconds(10);
    private static final Duration SYNC_WAIT = Duration.ofSeconds(1);

    private final ApiClient client;
    private final Informer quotas;
    private final CountedResources counted;
    private final Clock clock;
    private final Keyed keyed;
    private final Duration period;

    private ResourceQuotaController(ControllerContext context) {
        this.client = context.client(ACCOUNT);
        this.period = context.settings().get(Tunable.QUOTA_PERIOD);
        this.quotas = context.informer(Resource.RESOURCE_QUOTAS);
        this.keyed =
                new Keyed(context, "resourcequota_primary", Tunable.QUOTA_SYNCS, this::reconcile);
        quotas.handle(new NewLimits());
        this.clock = context.clock();
        this.counted =
                new CountedResources(
                        new Discovery(client), context.informers(), Replenishment::new);
        keyed.addAfter(DISCOVER, DISCOVERY_PERIOD);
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

    /** Recalculates when an object is deleted, or changes what it uses of a quota. */
    private final class Replenishment implements Informer.Handler {

        private final QuotaUsage usage;

        Replenishment(QuotaUsage usage) {
            this.usage = usage;
        }

        @Override
        public void synced() {
            quotas.list().forEach(quota -> keyed.addPaced(quota.key()));
        }

        @Override
        public void added(KubeObject object) {}

        @Override
        public void updated(KubeObject before, KubeObject after) {
            for (KubeObject quota : quotas.list(after.namespace())) {
                if (!share(usage, quota, before).equals(share(usage, quota, after))) {
                    keyed.addPaced(quota.key());
                }
            }
        }

        @Override
        public void deleted(KubeObject object) {
            quotas.list(object.namespace()).forEach(quota -> keyed.addPaced(quota.key()));
        }
    }

    private void reconcile(String key) {
        if (key.equals(DISCOVER)) {
            keyed.addAfter(DISCOVER, DISCOVERY_PERIOD);
            if (counted.refresh(resources(quotas.list()))) {
                quotas.list().forEach(quota -> keyed.add(quota.key()));
            }
            return;
        }
        ResourceQuota quota = quotas.get(key).map(ResourceQuota::new).orElse(null);
        if (quota == null) {
            keyed.read(key, 0);
            return;
        }
        keyed.addAfter(key, period);
        // What can't be counted now keeps its last value.
        Map<String, Quantity> amounts = PodResources.quantities(quota.status(), "used");
        amounts.putAll(count(quota));
        ObjectNode used = Trees.object();
        for (String limit : quota.hard().propertyNames()) {
            Quantity amount = amounts.get(limit);
            if (amount != null) {
                used.put(limit, amount.text());
            }
        }
        ObjectNode status = Json.of("hard", quota.hard().deepCopy(), "used", used);
        client.updateStatus(Resource.RESOURCE_QUOTAS, quota, status);
    }

    private Map<String, Quantity> count(ResourceQuota quota) {
        Map<String, Quantity> sum = new HashMap<>();
        int read = 0;
        for (Map.Entry<String, Informer> each : counted.of(resources(List.of(quota))).entrySet()) {
            if (!each.getValue().awaitSynced(SYNC_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                // The quota is counted again when the list arrives.
                continue;
            }
            QuotaUsage usage = QuotaUsage.of(each.getKey());
            usage.counted(quota.hard().propertyNames())
                    .forEach(limit -> sum.putIfAbsent(limit, Quantity.ZERO));
            for (KubeObject object : each.getValue().list(quota.namespace())) {
                PodResources.add(sum, share(usage, quota, object));
                read++;
            }
        }
        keyed.read(quota.key(), read);
        return sum;
    }

    private Map<String, Quantity> share(QuotaUsage usage, KubeObject quota, KubeObject object) {
        return usage.inScopes(quota.tree(), object.tree())
                ? usage.at(clock.instant(), object.tree())
                : Map.of();
    }

    private static Set<String> resources(List<KubeObject> quotas) {
        return quotas.stream()
                .flatMap(quota -> new ResourceQuota(quota).hard().propertyNames().stream())
                .flatMap(limit -> QuotaUsage.resourcesOf(limit).stream())
                .collect(Collectors.toSet());
    }
}
