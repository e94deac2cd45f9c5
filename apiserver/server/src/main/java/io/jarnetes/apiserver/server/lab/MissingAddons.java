package io.jarnetes.apiserver.server.lab;

import static io.jarnetes.apiserver.server.options.AddonNames.BALANCER;
import static io.jarnetes.apiserver.server.options.AddonNames.INGRESS;
import static io.jarnetes.apiserver.server.options.AddonNames.METRICS;
import static io.jarnetes.apiserver.server.options.AddonNames.POLICY;
import static io.jarnetes.apiserver.server.options.AddonNames.SECOND_SCHEDULER;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.apiserver.server.options.AddonNames;
import io.jarnetes.apiserver.server.trace.RequestListener;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.simulated.WorkerAdvice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Warns whoever creates an object that nothing in this cluster acts on. Upstream has no such
 * plugin, so only {@code --missing-addons} turns it on.
 *
 * @param missing see {@link AddonNames}
 * @param simulated whether the nodes are simulated, so that no add-on can run in a Pod
 */
public record MissingAddons(
        Set<String> missing, boolean simulated, Listers listers, WorkerAdvice workers)
        implements AdmissionPlugin {

    /** For whoever reads the metrics of simulated nodes, or has an autoscaler read them. */
    static final Warning SIMULATED_USAGE =
            new Warning(
                    "usage is simulated: it comes from the Pods' annotations jarnetes.io/cpu-usage and jarnetes.io/memory-usage",
                    true,
                    List.of(METRICS));

    @Override
    public String name() {
        return "MissingAddons";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation == Operation.CREATE || operation == Operation.UPDATE;
    }

    @Override
    public void validate(AdmissionAttributes write) {
        List<Warning> warnings =
                write.subresource().isEmpty() ? warnings(write, write.object()) : List.of();
        if (!warnings.isEmpty()) {
            // An update is warned of only if it changes the answer, as a Service's new type does.
            List<Warning> before = warnings(write, write.oldObject());
            for (Warning each : warnings) {
                if (!before.contains(each)) {
                    write.warnings().accept(each.text(workers));
                    RequestListener.current().missing(each.problem());
                }
            }
        }
    }

    private List<Warning> warnings(AdmissionAttributes write, @Nullable ObjectNode object) {
        if (object == null) {
            return List.of();
        }
        Optional<Warning> addon = addon(write, object);
        if (addon.isPresent() || !simulated) {
            return addon.map(List::of).orElse(List.of());
        }
        // Simulated nodes have metrics exactly when they check Pods.
        return new SimulatedPrograms(
                        listers, !missing.contains(METRICS), missing.contains(SECOND_SCHEDULER))
                .warnings(write, object);
    }

    private Optional<Warning> addon(AdmissionAttributes write, JsonNode object) {
        return switch (write.resource()) {
            case "services" -> write.group().isEmpty() ? service(object) : Optional.empty();
            case "networkpolicies" ->
                    write.group().equals("networking.k8s.io") ? policy() : Optional.empty();
            case "ingresses" ->
                    write.group().equals("networking.k8s.io") ? ingress(object) : Optional.empty();
            case "horizontalpodautoscalers" ->
                    write.group().equals("autoscaling") ? autoscaler() : Optional.empty();
            case "gateways", "httproutes", "grpcroutes" ->
                    needsWorkers(
                            write.group().equals("gateway.networking.k8s.io"),
                            "no controller serves this " + write.kind());
            case "volumesnapshots" ->
                    needsWorkers(
                            write.group().equals("snapshot.storage.k8s.io"),
                            "no CSI driver takes this snapshot");
            case "deviceclasses" ->
                    write.group().equals("resource.k8s.io")
                            ? deviceClass(object)
                            : Optional.empty();
            case "nodes" -> node(write);
            case "csidrivers" ->
                    needsWorkers(
                            write.group().equals("storage.k8s.io"), "this CSI driver isn't run");
            case "verticalpodautoscalers" ->
                    needsWorkers(
                            write.group().equals("autoscaling.k8s.io"),
                            "no controller acts on this autoscaler");
            default -> Optional.empty();
        };
    }

    /** A kubelet registers its own Node, and so do the simulated ones. */
    private Optional<Warning> node(AdmissionAttributes write) {
        return simulated
                        && write.group().isEmpty()
                        && !write.user().name().equals("system:node:" + write.name())
                ? Optional.of(
                        new Warning(
                                "nothing runs this Node, so Pods that are scheduled there stay Pending; `up --nodes` adds simulated nodes"))
                : Optional.empty();
    }

    /** A Pod that asks for this resource is only told that no node has enough of it. */
    private static Optional<Warning> deviceClass(JsonNode deviceClass) {
        return Trees.present(deviceClass, "spec", "extendedResourceName")
                ? Optional.of(
                        new Warning(
                                "Jarnetes' scheduler allocates no devices: unless upstream's kube-scheduler replaces it, extendedResourceName has no effect"))
                : Optional.empty();
    }

    private Optional<Warning> policy() {
        return lacks(true, POLICY, "this NetworkPolicy is not enforced")
                .or(() -> new InstalledAddons(listers).networkPolicy().map(Warning::new));
    }

    private Optional<Warning> ingress(JsonNode ingress) {
        return lacks(!hasOwnIngress(), INGRESS, "this Ingress gets no address and no traffic")
                .or(() -> new InstalledAddons(listers).ingress(ingress).map(Warning::new));
    }

    /** The warning for {@code kubectl top}, whose own error names no cause. */
    Optional<Warning> top() {
        return lacks(!hasOwnMetrics(), METRICS, "this cluster has no CPU or memory metrics");
    }

    private Optional<Warning> service(JsonNode service) {
        return switch (Trees.text(service, "spec", "type")) {
            case "LoadBalancer" ->
                    lacks(
                            simulated || Trees.text(service, "spec", "loadBalancerClass").isEmpty(),
                            BALANCER,
                            "this Service gets no external address");
            case "NodePort" -> needsWorkers(true, "nothing listens on this Service's node ports");
            default -> Optional.empty();
        };
    }

    private Optional<Warning> autoscaler() {
        return simulated && !missing.contains(METRICS)
                ? Optional.of(SIMULATED_USAGE)
                : lacks(!hasOwnMetrics(), METRICS, "this autoscaler gets no CPU or memory metrics");
    }

    private boolean hasOwnIngress() {
        return !simulated && !listers.list("networking.k8s.io", "ingressclasses", "").isEmpty();
    }

    private boolean hasOwnMetrics() {
        return listers.get("apiregistration.k8s.io", "apiservices", "", "v1beta1.metrics.k8s.io")
                .isPresent();
    }

    private Optional<Warning> lacks(boolean applies, String addon, String effect) {
        if (!applies || !missing.contains(addon)) {
            return Optional.empty();
        }
        if (simulated) {
            return Optional.of(Warning.useWorkers(effect, addon));
        }
        List<String> all = new ArrayList<>(List.of(addon));
        AddonNames.ALL.stream().filter(name -> !missing.contains(name)).forEach(all::add);
        String text = "%s, unless you have installed something for it: %s";
        return Optional.of(new Warning(text.formatted(effect, WorkerAdvice.restartWith(all))));
    }

    private Optional<Warning> needsWorkers(boolean applies, String effect) {
        return applies && simulated ? Optional.of(Warning.useWorkers(effect)) : Optional.empty();
    }
}
