package io.jarnetes.controllermanager.autoscaling;

import io.jarnetes.controllermanager.autoscaling.Proposals.Proposal;
import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.Settings;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.workloads.HorizontalPodAutoscaler;
import io.jarnetes.kubemodel.objects.workloads.Scale;
import java.time.Clock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Scales the target of each autoscaler, once a period and when its spec changes, and writes its
 * status.
 */
public final class HorizontalAutoscaler {

    private static final String ACCOUNT = "horizontal-pod-autoscaler";
    private static final int WRITE_ATTEMPTS = 5;
    private static final String BELOW_MINIMUM = "Current number of replicas below Spec.MinReplicas";

    private record Decision(int replicas, String reason) {}

    private final ApiClient client;
    private final EventRecorder events;
    private final Informer autoscalers;
    private final Clock clock;
    private final Settings settings;
    private final Kinds kinds;
    private final Recommender recommender;
    private final Keyed keyed;
    private final Map<String, History> histories = new ConcurrentHashMap<>();

    private HorizontalAutoscaler(ControllerContext context, Function<String, JsonNode> metrics) {
        this.client = context.client(ACCOUNT);
        this.events = context.events(ACCOUNT, ACCOUNT);
        this.autoscalers = context.informer(Resource.HORIZONTAL_POD_AUTOSCALERS);
        this.clock = context.clock();
        this.settings = context.settings();
        this.kinds = new Kinds(client);
        this.recommender = new Recommender(context, new MetricsClient(metrics, kinds), events);
        this.keyed =
                new Keyed(
                        context,
                        "horizontalpodautoscaler",
                        Tunable.AUTOSCALER_SYNCS,
                        this::reconcile);
        autoscalers.handle(new SpecChanges());
    }

    public static Controller start(ControllerContext context) {
        return start(context, context.client(ACCOUNT)::get);
    }

    /**
     * @param metrics reads a path of the metrics APIs
     */
    static Controller start(ControllerContext context, Function<String, JsonNode> metrics) {
        return new HorizontalAutoscaler(context, metrics).keyed.start();
    }

    /** Metrics differ at each reading, so waking up for our own status would never end. */
    private final class SpecChanges implements Informer.Handler {
        @Override
        public void added(KubeObject object) {
            keyed.add(object.key());
        }

        @Override
        public void updated(KubeObject before, KubeObject after) {
            if (!before.spec().equals(after.spec())) {
                keyed.add(after.key());
            }
        }

        @Override
        public void deleted(KubeObject object) {
            keyed.add(object.key());
        }
    }

    private void reconcile(String key) {
        HorizontalPodAutoscaler autoscaler =
                autoscalers.get(key).map(HorizontalPodAutoscaler::new).orElse(null);
        if (autoscaler == null) {
            histories.remove(key);
            recommender.forget(key);
            return;
        }
        keyed.addAfter(key, settings.get(Tunable.AUTOSCALER_PERIOD));
        AutoscalerStatus status = new AutoscalerStatus(autoscaler, clock.instant());
        try {
            scale(autoscaler, status);
        } catch (ApiException e) {
            if (e.code() == 0) {
                throw e;
            }
            events.warning(autoscaler, "FailedGetScale", String.valueOf(e.getMessage()));
            status.set(Reason.NO_SCALE.with(e.getMessage()));
        }
        try {
            client.updateStatus(Resource.HORIZONTAL_POD_AUTOSCALERS, autoscaler, status.tree());
        } catch (ApiException e) {
            // The next period writes it. A retry at once would scale a second step too early.
            events.warning(autoscaler, "FailedUpdateStatus", String.valueOf(e.getMessage()));
        }
    }

    /**
     * @throws ApiException if the target's scale can't be read
     */
    private void scale(HorizontalPodAutoscaler autoscaler, AutoscalerStatus status) {
        String path =
                kinds.resource(autoscaler.targetApiVersion(), autoscaler.targetKind())
                        .path(autoscaler.namespace(), autoscaler.targetName(), "scale");
        Scale scale = new Scale(KubeObject.of(client.get(path)));
        int current = scale.replicas();
        status.observed(autoscaler.generation(), current);
        History history =
                histories.computeIfAbsent(
                        autoscaler.key(), key -> new History(current, clock.instant()));
        history.scaledToZero =
                current == 0
                        && (history.scaledToZero
                                || autoscaler.conditionTrue(Reason.SCALED_TO_ZERO.condition()));
        if (history.scaledToZero) {
            status.set(Reason.SCALED_TO_ZERO);
        }
        Decision decision = decide(autoscaler, scale, history, status);
        if (decision == null) {
            return;
        }
        if (decision.replicas() == current) {
            status.desired(current);
            return;
        }
        String event = "New size: %d; reason: %s".formatted(decision.replicas(), decision.reason());
        try {
            write(path, scale.copy(), decision.replicas(), WRITE_ATTEMPTS);
            if (autoscaler.hasBehavior()) {
                history.scaled(decision.replicas() - current, clock.instant());
            }
            events.normal(autoscaler, "SuccessfulRescale", event);
            status.rescaled(decision.replicas());
            history.scaledToZero = decision.replicas() == 0;
        } catch (ApiException e) {
            events.warning(autoscaler, "FailedRescale", event + "; error: " + e.getMessage());
            status.set(Reason.NOT_RESCALED.with(e.getMessage()));
        }
    }

    /** Null if the metrics allow no decision. */
    private @Nullable Decision decide(
            HorizontalPodAutoscaler autoscaler,
            Scale scale,
            History history,
            AutoscalerStatus status) {
        int current = scale.replicas();
        // A target that somebody else has scaled to zero is meant to stay off.
        if (current == 0 && !(history.scaledToZero && wakesFromZero(autoscaler))) {
            status.set(Reason.DISABLED);
            return new Decision(0, "");
        }
        if (current > autoscaler.maxReplicas()) {
            return new Decision(
                    autoscaler.maxReplicas(), "Current number of replicas above Spec.MaxReplicas");
        }
        if (current > 0 && current < autoscaler.minReplicas()) {
            return new Decision(autoscaler.minReplicas(), BELOW_MINIMUM);
        }
        Proposal proposal = recommender.recommend(autoscaler, scale, status).orElse(null);
        if (proposal == null) {
            return null;
        }
        int proposed = Math.max(0, proposal.replicas());
        String reason =
                proposed > current
                        ? proposal.metric() + " above target"
                        : proposed < current ? "All metrics below target" : "";
        Behavior behavior = new Behavior(autoscaler, settings, history, clock.instant());
        // From zero, the rate limit may allow less than a minimum that was raised meanwhile.
        int replicas =
                Math.max(behavior.apply(current, proposed, status), autoscaler.minReplicas());
        return new Decision(replicas, reason.isEmpty() && current == 0 ? BELOW_MINIMUM : reason);
    }

    /** Only the metrics of objects and external ones have a value without pods. */
    private static boolean wakesFromZero(HorizontalPodAutoscaler autoscaler) {
        return autoscaler.minReplicas() > 0
                || autoscaler.metrics().stream()
                        .anyMatch(metric -> metric.type().matches("Object|External"));
    }

    /** The target's own controller writes its status all the time, so conflicts are common. */
    private void write(String path, ObjectNode scale, int replicas, int attempts) {
        scale.withObjectProperty("spec").put("replicas", replicas);
        try {
            client.update(path, scale);
        } catch (ApiException e) {
            if (!e.conflict() || attempts == 1) {
                throw e;
            }
            write(path, client.get(path), replicas, attempts - 1);
        }
    }
}
