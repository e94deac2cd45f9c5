package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.apiserver.server.registry.validation.AddressWarnings;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Pods: initial phase and QoS class, few mutable fields, graceful deletion. */
public final class Pods implements Strategy {

    public static final Declaration KIND =
            Declaration.of("", "pods")
                    .prefixInUpdates()
                    .generation(Generation.SPEC)
                    .returnsDeleted()
                    .podSpec("spec")
                    .disabled(
                            "status.containerStatuses|initContainerStatuses"
                                    + "|ephemeralContainerStatuses.*.volumeMounts.*.volumeStatus",
                            "status.nodeAllocatableResourceClaimStatuses",
                            "status.volumeHealth")
                    .statusKeeps("metadata.deletionTimestamp", "metadata.ownerReferences")
                    .selectors(
                            FieldLabels.of(
                                            "spec.nodeName",
                                            "spec.restartPolicy",
                                            "spec.schedulerName",
                                            "spec.serviceAccountName",
                                            "status.phase",
                                            "status.podIP",
                                            "status.nominatedNodeName")
                                    .flag("spec.hostNetwork")
                                    .computed("status.podIPs", "status.podIPs", Pods::addresses)
                                    .alias("spec.host", "spec.nodeName"))
                    .subresource(
                            "ephemeralcontainers",
                            (store, with) -> new PodSubresources(store, with).ephemeralContainers())
                    .subresource(
                            "resize", (store, with) -> new PodSubresources(store, with).resize())
                    .subresource("binding", (store, _) -> new BindingStore(store.resource(), store))
                    .subresource(
                            "eviction",
                            (store, with) ->
                                    new EvictionStore(
                                            store, new DisruptionBudgets(with.registry())))
                    .strategy(with ->
                            new Pods(
                                    new PodRules(with.allowPrivileged()), with.environment()::now));

    private final PodRules rules;
    private final Supplier<String> now;

    /**
     * @param now returns the current time in the form of {@code metav1.Time}
     */
    private Pods(PodRules rules, Supplier<String> now) {
        this.now = now;
        this.rules = rules;
    }

    @Override
    public void prepareForCreate(RequestContext context, ObjectNode pod) {
        ObjectNode status = pod.putObject("status");
        status.put("phase", "Pending");
        if (!pod.path("spec").path("schedulingGates").isEmpty()) {
            ObjectNode condition = status.putArray("conditions").addObject();
            condition.put("type", "PodScheduled");
            condition.put("status", "False");
            condition.putNull("lastProbeTime");
            condition.put("lastTransitionTime", now.get());
            condition.put("reason", "SchedulingGated");
            condition.put("message", "Scheduling is blocked due to non-empty scheduling gates");
        }
        PodLevelResources.setDefaults(Trees.child(pod, "spec"));
        status.put("qosClass", PodQos.of(pod.path("spec")));
        LabelKeys.merge(pod);
        AppArmor.settle(context, pod);
    }

    @Override
    public void prepareForUpdate(RequestContext context, ObjectNode pod, ObjectNode old) {
        PodLevelResources.keep(Trees.child(pod, "spec"), old.path("spec"));
    }

    /** Fields that a client leaves out, perhaps because it doesn't know them, stay as they are. */
    @Override
    public void prepareForStatusUpdate(RequestContext context, ObjectNode pod, ObjectNode old) {
        ObjectNode status = Trees.child(pod, "status");
        keepGenerations(status, old.path("status"));
        for (String name : List.of("resourceClaimStatuses", "extendedResourceClaimStatus")) {
            if (!status.hasNonNull(name) && old.path("status").hasNonNull(name)) {
                status.set(name, old.path("status").get(name).deepCopy());
            }
        }
        if (status.path("qosClass").asString("").isEmpty() && old.path("status").isObject()) {
            Meta.copyField(Trees.child(old, "status"), status, "qosClass");
        }
    }

    /** Clients that don't know observedGeneration leave it out, and must not erase it by that. */
    private static void keepGenerations(ObjectNode status, JsonNode old) {
        keepGeneration(status, old);
        Map<String, Deque<JsonNode>> before = new HashMap<>();
        for (JsonNode condition : old.path("conditions")) {
            before.computeIfAbsent(Trees.text(condition, "type"), type -> new ArrayDeque<>(1))
                    .add(condition);
        }
        for (ObjectNode condition : Trees.objects(status, "conditions")) {
            Deque<JsonNode> same = before.get(Trees.text(condition, "type"));
            if (same != null && !same.isEmpty()) {
                keepGeneration(condition, same.remove());
            }
        }
    }

    private static void keepGeneration(ObjectNode now, JsonNode old) {
        String field = "observedGeneration";
        if (now.path(field).asLong(0) == 0 && old.has(field)) {
            now.set(field, old.get(field));
        }
    }

    @Override
    public void validate(Field pod) {
        rules.validateCreate(pod);
    }

    @Override
    public void validateUpdate(Field pod, ObjectNode old) {
        rules.validateUpdate(pod, old);
    }

    @Override
    public void validateStatusUpdate(Field pod, ObjectNode old) {
        PodStatusRules.validate(pod, old);
    }

    @Override
    public List<String> warnings(ObjectNode pod, @Nullable ObjectNode old) {
        // After the creation, hardly anything that they are about can be changed.
        return old == null ? PodWarnings.of(pod, "") : List.of();
    }

    @Override
    public List<String> statusWarnings(ObjectNode pod) {
        return Field.warnings(
                pod,
                whole -> {
                    for (String list : List.of("podIPs", "hostIPs")) {
                        whole.at("status")
                                .at(list)
                                .items()
                                .forEach(each -> AddressWarnings.ip(each.at("ip")));
                    }
                });
    }

    @Override
    public @Nullable Long gracePeriodSeconds(ObjectNode pod, @Nullable Long requested) {
        JsonNode own = pod.path("spec").path("terminationGracePeriodSeconds");
        long seconds = requested == null ? own.asLong(0) : requested;
        String phase = pod.path("status").path("phase").asString("");
        boolean unscheduled = pod.path("spec").path("nodeName").asString("").isEmpty();
        if (unscheduled || phase.equals("Failed") || phase.equals("Succeeded")) {
            return 0L;
        }
        return seconds < 0 ? 1L : seconds;
    }

    private static String addresses(StoredObject pod) {
        return pod.at("status.podIPs")
                .valueStream()
                .map(each -> each.path("ip").asString(""))
                .collect(Collectors.joining(","));
    }
}
