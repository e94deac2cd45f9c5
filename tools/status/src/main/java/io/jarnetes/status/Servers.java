package io.jarnetes.status;

import io.jarnetes.cluster.advice.Finding;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.kubemodel.Taint;
import io.jarnetes.kubemodel.simulated.RequiredObject;
import io.jarnetes.status.Backend.State;
import io.jarnetes.status.Webhook.Obstacle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Says why the server of a webhook or an aggregated API doesn't run, and starts it. A target is a
 * URL, or a Service as NAMESPACE/NAME.
 *
 * <p>The commands of all findings are typed in a row, so this remembers what earlier ones have
 * done.
 */
final class Servers {
    static final String CONTROLLERS = "kube-controller-manager";

    private final Evidence seen;
    private final Set<String> started = new HashSet<>();
    private final Set<Command> advised = new HashSet<>();
    private final Set<Webhook> disabled = new HashSet<>();
    private final Set<ObjectName> created = new HashSet<>();
    private final Map<String, Finding> explained = new HashMap<>();

    Servers(Evidence seen) {
        this.seen = seen;
    }

    String why(String target, Obstacle obstacle) {
        return switch (obstacle) {
            case NONE -> throw new IllegalArgumentException(target + " has no obstacle");
            case CLOSED_PORT -> "nothing listens at " + target;
            case SIMULATED ->
                    "the Pods of the Service " + target + " are simulated and run no server";
            case NO_SERVICE -> "the Service " + target + " doesn't exist";
            case NO_ENDPOINTS ->
                    "the Service %s has no ready endpoints, because %s"
                            .formatted(target, why(seen.api().backend(target)));
        };
    }

    private static String why(Backend backend) {
        String workload = backend.workload();
        String reason =
                switch (backend.state()) {
                    case NO_WORKLOAD -> "it selects no Pod or workload";
                    case SCALED_TO_ZERO -> workload + " is scaled to 0";
                    case NO_PODS -> workload + " has no Pods";
                    case UNSCHEDULED -> workload + " is Pending";
                    case READY -> "the ready Pod of " + workload + " hasn't been added";
                    case LACKS_OBJECTS -> workload + " can't start";
                    case STUCK ->
                            workload.isEmpty()
                                    ? "of an unknown fault"
                                    : workload + " doesn't serve it";
                };
        String detail = lacksNode(backend) ? obstacles(backend) : backend.detail();
        return reason
                + (detail.isEmpty() ? "" : " (" + detail + ")")
                + (backend.blocked() ? "; a webhook that can't answer blocks its start" : "");
    }

    private static String obstacles(Backend backend) {
        List<String> all = new ArrayList<>();
        backend.nodes()
                .forEach((node, taints) ->
                        taints.forEach(taint -> all.add(NodeCheck.obstacle(node, taint))));
        return NodeCheck.firstFew(", ", all);
    }

    private static boolean lacksNode(Backend backend) {
        return !backend.nodes().isEmpty()
                && backend.nodes().values().stream().noneMatch(List::isEmpty);
    }

    boolean canStart(String target, Obstacle obstacle) {
        if (obstacle != Obstacle.NO_ENDPOINTS
                || !seen.cluster().components().contains(CONTROLLERS)) {
            return false;
        }
        Backend backend = seen.api().backend(target);
        // Pods can't start without these components. If a blocking webhook has crashed them,
        // bypassing it lets them recover.
        if (!backend.blocked() && (hasCrashed(CONTROLLERS) || hasCrashed("kube-scheduler"))) {
            return false;
        }
        return switch (backend.state()) {
            case NO_WORKLOAD, STUCK -> false;
            case LACKS_OBJECTS -> true;
            case READY -> backend.blocked();
            case SCALED_TO_ZERO -> !backend.nodes().isEmpty();
            case NO_PODS, UNSCHEDULED ->
                    lacksNode(backend) || (backend.blocked() && !backend.nodes().isEmpty());
        };
    }

    private boolean hasCrashed(String component) {
        return !seen.healthy(component) && seen.failure(component).isPresent();
    }

    /** Notes that a finding deletes these webhooks, skips them, or has their failures ignored. */
    void markDisabled(List<Webhook> webhooks) {
        disabled.addAll(webhooks);
    }

    /** Starts the Pods of a Service for which {@link #canStart} holds, and waits for them. */
    Remedy start(String service) {
        String[] names = service.split("/", 2);
        Remedy await =
                Remedy.of(
                        seen.kubectl(
                                "wait",
                                "endpoints/" + names[1],
                                "-n",
                                names[0],
                                "--for=jsonpath={.subsets[0].addresses[0].ip}",
                                "--timeout=3m"));
        if (started.contains(service)) {
            return await;
        }
        Backend backend = seen.api().backend(service);
        Remedy steps = lacksNode(backend) ? openNodes(backend.nodes()) : Remedy.NONE;
        if (backend.state() == State.SCALED_TO_ZERO) {
            Command scale =
                    seen.kubectl("scale", backend.workload(), "-n", names[0], "--replicas=1");
            // Several Services may select one workload.
            if (advised.add(scale)) {
                steps = steps.and(Remedy.of(scale));
            }
        }
        if (backend.state() == State.LACKS_OBJECTS) {
            steps = standIns(service, names[0]);
        }
        Remedy all = backend.blocked() ? pastDeadWebhooks(steps.and(await)) : steps.and(await);
        started.add(service);
        return all;
    }

    /** A simulated Pod reads no value, so it starts with objects that only have the right keys. */
    private Remedy standIns(String service, String namespace) {
        Remedy steps =
                Remedy.say(
                        "the commands create what the simulated Pod waits for, without values. It then starts, but runs no server");
        for (RequiredObject each : seen.api().missingObjects(service)) {
            List<String> words = new ArrayList<>(List.of("create"));
            words.addAll(
                    each.kind().equals("Secret")
                            ? List.of("secret", "generic")
                            : List.of("configmap"));
            words.addAll(List.of(each.name(), "-n", namespace));
            each.keys().forEach(key -> words.add("--from-literal=" + key + "="));
            Command create = seen.kubectl(words.toArray(String[]::new));
            if (created.add(new ObjectName(each.kind(), namespace, each.name()))) {
                steps = steps.and(Remedy.of(create));
            }
        }
        return steps;
    }

    /** Notes the finding that says why a Service has no ready endpoints. */
    void explain(String service, Finding finding) {
        explained.putIfAbsent(service, finding);
    }

    /** The earlier finding about a Service without endpoints, if another would add no repair. */
    Optional<Finding> explanation(String service) {
        return Optional.ofNullable(explained.get(service))
                .filter(_ ->
                        started.contains(service) || !canStart(service, Obstacle.NO_ENDPOINTS));
    }

    /** Prefers nodes that are only cordoned, because a taint is meant to last. */
    private Remedy openNodes(Map<String, List<Taint>> nodes) {
        List<String> cordoned =
                nodes.keySet().stream()
                        .filter(name -> List.of(Backend.CORDON).equals(nodes.get(name)))
                        .toList();
        if (!cordoned.isEmpty()) {
            return uncordon(cordoned);
        }
        var node =
                nodes.entrySet().stream()
                        .min(Comparator.comparingInt(each -> each.getValue().size()))
                        .orElseThrow();
        Remedy steps = Remedy.NONE;
        for (Taint taint : node.getValue()) {
            steps =
                    steps.and(
                            taint.equals(Backend.CORDON)
                                    ? uncordon(List.of(node.getKey()))
                                    : untaint(node.getKey(), taint));
        }
        return steps;
    }

    private Remedy uncordon(List<String> nodes) {
        return Remedy.of(
                seen.kubectl(
                        Stream.concat(Stream.of("uncordon"), nodes.stream())
                                .toArray(String[]::new)));
    }

    private Remedy untaint(String node, Taint taint) {
        String text = taint.key() + "=" + taint.value() + ":" + taint.effect();
        Command remove = seen.kubectl("taint", "node", node, text + "-");
        // kubectl fails if the taint is gone already.
        return advised.add(remove)
                ? Remedy.of(remove)
                        .and(
                                Remedy.mention(
                                        seen,
                                        "the commands remove a taint; {} puts it back",
                                        seen.kubectl("taint", "node", node, text)))
                : Remedy.NONE;
    }

    /** A refusal names only the first webhook that has failed, so this passes all dead ones. */
    private Remedy pastDeadWebhooks(Remedy steps) {
        List<Webhook> dead =
                seen.api().webhooks().stream()
                        .filter(each ->
                                each.isDead()
                                        && !disabled.contains(each)
                                        && !started.contains(each.target()))
                        .toList();
        List<Command> commands = new ArrayList<>(Webhook.setFailurePolicy(seen, dead, "Ignore"));
        // After many refusals, a controller waits up to 17 minutes before it tries again.
        commands.add(Command.jarnetes("member", "restart", CONTROLLERS));
        commands.addAll(steps.commands());
        commands.addAll(Webhook.setFailurePolicy(seen, dead, "Fail"));
        List<String> sentences = new ArrayList<>(steps.sentences());
        if (!dead.isEmpty()) {
            sentences.add(
                    "writes pass unchecked until failurePolicy is Fail again, so set that even if the wait fails");
        }
        return new Remedy(sentences, commands);
    }

    /** For a Service whose Pods no known command can repair. */
    Remedy inspect(String service) {
        return Remedy.mention(
                seen,
                "repair its server; {} shows more",
                seen.kubectl("get", "pods,events", "-n", service.split("/", 2)[0]));
    }
}
