package io.jarnetes.kubemodel.simulated;

import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.parts.Container;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** A container, with the part that it plays in its pod. */
public record PodContainer(Pod pod, Container spec, Role role) {

    public enum Role {
        INIT("initContainer"),
        SIDECAR("initContainer"),
        MAIN("container"),
        EPHEMERAL("ephemeralContainer");

        private final String field;

        Role(String field) {
            this.field = field;
        }

        public String statusField() {
            return field + "Statuses";
        }
    }

    /** In the order in which they start. */
    public static List<PodContainer> all(Pod pod) {
        List<PodContainer> all = new ArrayList<>();
        for (Container init : pod.initContainers()) {
            all.add(new PodContainer(pod, init, init.sidecar() ? Role.SIDECAR : Role.INIT));
        }
        pod.containers().forEach(each -> all.add(new PodContainer(pod, each, Role.MAIN)));
        pod.ephemeralContainers()
                .forEach(each -> all.add(new PodContainer(pod, each, Role.EPHEMERAL)));
        return all;
    }

    public String name() {
        return spec.name();
    }

    /** As events refer to it. */
    public String fieldPath() {
        return "spec." + role.field + "s{" + name() + "}";
    }

    /** Its entry in the pod's status; missing if it has none. */
    public JsonNode status() {
        JsonNode all = pod.at("status", role.statusField());
        for (JsonNode status : all) {
            if (status.path("name").asString("").equals(name())) {
                return status;
            }
        }
        return all.path(all.size());
    }

    /** A field of its security context, or else of the pod's. */
    public JsonNode security(String field) {
        JsonNode own = spec.tree().path("securityContext").path(field);
        return own.isMissingNode() || own.isNull() ? pod.at("spec", "securityContext", field) : own;
    }

    /** The pod as a kubelet's messages name it. */
    public String podText() {
        return pod.name() + "_" + pod.namespace() + "(" + pod.uid() + ")";
    }

    public Duration gracePeriod() {
        return Duration.ofSeconds(pod.number(30, "spec", "terminationGracePeriodSeconds"));
    }

    /** Whether it is started again after it has ended with this code. */
    public boolean restartsAfter(int code) {
        if (role == Role.EPHEMERAL || role == Role.INIT && code == 0) {
            return false;
        }
        String policy = spec.tree().path("restartPolicy").asString(pod.restartPolicy());
        return !ruleFor(code).isEmpty()
                || policy.equals("Always")
                || policy.equals("OnFailure") && code != 0;
    }

    /** The action of its first restart rule that matches an exit code; empty if none does. */
    public String ruleFor(int code) {
        for (JsonNode rule : spec.tree().path("restartPolicyRules")) {
            JsonNode codes = rule.path("exitCodes");
            boolean listed =
                    codes.path("values").valueStream().anyMatch(one -> one.asInt() == code);
            if (listed == codes.path("operator").asString("").equals("In")) {
                return rule.path("action").asString("");
            }
        }
        return "";
    }
}
