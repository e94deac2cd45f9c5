package io.jarnetes.controllermanager.disruption;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.workloads.PodDisruptionBudget;
import io.jarnetes.kubemodel.objects.workloads.Workload;
import io.jarnetes.text.GoQuote;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Counts the pods of each budget, and writes how many of them may be evicted. */
public final class DisruptionController {
    private static final String ACCOUNT = "disruption-controller";
    private static final List<Resource> OWNERS =
            List.of(
                    Resource.REPLICA_SETS,
                    Resource.DEPLOYMENTS,
                    Resource.STATEFUL_SETS,
                    Resource.REPLICATION_CONTROLLERS);
    private static final String UNMANAGED =
            "Pods selected by this PodDisruptionBudget (selector: %s) were found to be unmanaged."
                    + " As a result, the status of the PDB cannot be calculated correctly, which"
                    + " may result in undefined behavior. To account for these pods please set"
                    + " \".spec.minAvailable\" field of the PDB to an integer value.";

    private final Clock clock;
    private final ApiClient client;
    private final EventRecorder events;
    private final Informer budgets;
    private final Informer pods;
    private final ExpectedPods expectedPods;
    private final Keyed keyed;

    private DisruptionController(ControllerContext context) {
        this.clock = context.clock();
        this.client = context.client(ACCOUNT);
        this.events = context.events("controllermanager", ACCOUNT);
        this.budgets = context.informer(Resource.POD_DISRUPTION_BUDGETS);
        this.pods = context.informer(Resource.PODS);
        Map<String, Informer> owners = new HashMap<>();
        OWNERS.forEach(resource -> owners.put(resource.kind(), context.informer(resource)));
        this.expectedPods = new ExpectedPods(client, owners);
        this.keyed =
                new Keyed(context, "disruption", Tunable.DISRUPTION_SYNCS, this::reconcile)
                        .watch(budgets);
        pods.handle(new PodHandler());
        owners.values().forEach(informer -> informer.handle(new OwnerHandler()));
    }

    public static Controller start(ControllerContext context) {
        DisruptionController controller = new DisruptionController(context);
        Controller budgets = controller.keyed.start();
        Controller stale = StaleDisruptions.start(context, controller.client);
        return () -> {
            budgets.close();
            stale.close();
        };
    }

    private void reconcile(String key) {
        PodDisruptionBudget budget = budgets.get(key).map(PodDisruptionBudget::new).orElse(null);
        if (budget == null) {
            keyed.read(key, 0);
            return;
        }
        List<Pod> all = Pod.all(pods.list(budget.namespace()));
        keyed.read(key, all.size());
        // The status reports the first failure, which mustn't depend on the informer's order.
        List<Pod> matched =
                all.stream()
                        .filter(budget.selector()::matches)
                        .sorted(Comparator.comparing(Pod::name))
                        .toList();
        if (matched.isEmpty()) {
            events.normal(budget, "NoPods", "No matching pods found");
        }
        Instant now = clock.instant();
        BudgetStatus.Counts counts;
        try {
            counts = BudgetStatus.count(budget, matched, expected(budget, matched), now);
        } catch (ApiException e) {
            failSafe(budget, e, now);
            return;
        }
        write(budget, BudgetStatus.of(budget, counts, now));
        counts.recheck().ifPresent(after -> keyed.addAfter(key, after));
        for (Pod pod : matched) {
            if (!pod.deleting()
                    && budget.evictedAt(pod.name()).isPresent()
                    && !counts.disrupted().has(pod.name())) {
                // Upstream's message has the namespace in place of the name too.
                events.warning(
                        pod,
                        "NotDeleted",
                        "Pod was expected by PDB %1$s/%1$s to be deleted but it wasn't"
                                .formatted(budget.namespace()));
            }
        }
    }

    /** How many pods there should be; null where the budget doesn't depend on that. */
    private @Nullable Integer expected(PodDisruptionBudget budget, List<Pod> matched) {
        if (budget.minAvailable().isNumber()) {
            return null;
        }
        if (!Trees.present(budget.minAvailable()) && !Trees.present(budget.maxUnavailable())) {
            return 0;
        }
        int expected = expectedPods.of(matched);
        if (matched.stream().anyMatch(pod -> pod.controller() == null)) {
            events.warning(
                    budget,
                    "UnmanagedPods",
                    UNMANAGED.formatted(LabelSelector.goText(budget.selectorTree())));
        }
        return expected;
    }

    private void failSafe(PodDisruptionBudget budget, ApiException failure, Instant now) {
        String message = String.valueOf(failure.getMessage());
        events.warning(
                budget,
                "CalculateExpectedPodCountFailed",
                "Failed to calculate the number of expected pods: " + message);
        write(budget, BudgetStatus.failed(budget, message, now));
        // No watch tells us when a server is back.
        if (failure.code() == 0 || failure.code() >= 500 || failure.tooManyRequests()) {
            throw failure;
        }
    }

    private void write(PodDisruptionBudget budget, ObjectNode status) {
        client.updateStatus(Resource.POD_DISRUPTION_BUDGETS, budget, status);
    }

    /** Wakes the budgets that select a pod, or did so before its labels changed. */
    private final class PodHandler implements Informer.Handler {
        private List<KubeObject> wake(KubeObject pod) {
            List<KubeObject> selecting =
                    budgets.list(pod.namespace()).stream()
                            .filter(budget ->
                                    new PodDisruptionBudget(budget).selector().matches(pod))
                            .toList();
            selecting.forEach(budget -> keyed.addPaced(budget.key()));
            return selecting;
        }

        @Override
        public void added(KubeObject pod) {
            List<KubeObject> selecting = wake(pod);
            if (selecting.size() > 1) {
                events.warning(
                        pod,
                        "MultiplePodDisruptionBudgets",
                        "Pod %s/%s matches multiple PodDisruptionBudgets.  Chose %s arbitrarily."
                                .formatted(
                                        GoQuote.of(pod.namespace()),
                                        GoQuote.of(pod.name()),
                                        GoQuote.of(selecting.getFirst().name())));
            }
        }

        @Override
        public void updated(KubeObject before, KubeObject after) {
            if (!before.at("metadata", "labels").equals(after.at("metadata", "labels"))) {
                deleted(before);
            }
            added(after);
        }

        @Override
        public void deleted(KubeObject pod) {
            wake(pod);
        }
    }

    /** A controller's size can change while its pods don't, for example because of a quota. */
    private final class OwnerHandler implements Informer.Handler {
        @Override
        public void added(KubeObject owner) {
            for (KubeObject budget : budgets.list(owner.namespace())) {
                if (!new PodDisruptionBudget(budget).minAvailable().isNumber()) {
                    keyed.addPaced(budget.key());
                }
            }
        }

        @Override
        public void updated(KubeObject before, KubeObject after) {
            if (Workload.replicasOf(before) != Workload.replicasOf(after)
                    || !before.owners().equals(after.owners())) {
                added(after);
            }
        }

        @Override
        public void deleted(KubeObject owner) {
            added(owner);
        }
    }
}
