package io.jarnetes.apiserver.server.registry.pods;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Containers and init containers. */
final class ContainerRules {

    static final List<String> PULL = List.of("Always", "IfNotPresent", "Never");
    private static final List<String> PROTOCOLS = List.of("SCTP", "TCP", "UDP");
    private static final List<String> MESSAGES = List.of("File", "FallbackToLogsOnError");

    private static final String NOT_FOR_EPHEMERAL = "cannot be set for an Ephemeral Container";
    private static final List<String> NOT_EPHEMERAL =
            List.of(
                    "ports",
                    "resources",
                    "resizePolicy",
                    "restartPolicy",
                    "restartPolicyRules",
                    "livenessProbe",
                    "readinessProbe",
                    "startupProbe",
                    "lifecycle");

    private final JsonNode spec;
    private final VolumeRules volumes;
    private final ProbeRules probes;
    private final boolean allowPrivileged;
    private final FieldErrors errors;

    ContainerRules(
            JsonNode spec, VolumeRules volumes, boolean allowPrivileged, FieldErrors errors) {
        this.spec = spec;
        this.volumes = volumes;
        this.probes = new ProbeRules(spec.path("terminationGracePeriodSeconds").asLong(0));
        this.allowPrivileged = allowPrivileged;
        this.errors = errors;
    }

    /**
     * @param path the path of the spec
     */
    void validate(String path) {
        JsonNode containers = spec.path("containers");
        String list = path + ".containers";
        if (containers.isEmpty()) {
            errors.required(list, "");
        }
        Set<String> names = new HashSet<>();
        Set<String> hostPorts = new HashSet<>();
        for (int i = 0; i < containers.size(); i++) {
            JsonNode each = containers.path(i);
            String at = list + "[" + i + "]";
            common(each, at);
            if (!names.add(Trees.text(each, "name"))) {
                errors.duplicate(at + ".name", Trees.text(each, "name"));
            }
            probes.validate(each, at, errors);
            RestartRules.onExit(new Field(each, at, errors));
        }
        for (int i = 0; i < containers.size(); i++) {
            hostPorts(containers.path(i), list + "[" + i + "]", hostPorts);
        }
        initContainers(path + ".initContainers", names);
        ephemeralContainers(path + ".ephemeralContainers", names);
    }

    /**
     * Ephemeral containers are for inspecting the others, so they may not have fields that other
     * parts of the cluster rely on, such as ports and probes.
     */
    private void ephemeralContainers(String list, Set<String> names) {
        Set<String> others = Set.copyOf(names);
        JsonNode containers = spec.path("ephemeralContainers");
        for (int i = 0; i < containers.size(); i++) {
            JsonNode each = containers.path(i);
            String at = list + "[" + i + "]";
            common(each, at);
            PodRules.trimmed(Trees.text(each, "image"), at + ".image", errors);
            if (!names.add(Trees.text(each, "name"))) {
                errors.duplicate(at + ".name", Trees.text(each, "name"));
            }
            String target = Trees.text(each, "targetContainerName");
            if (!target.isEmpty() && !others.contains(target)) {
                errors.notFound(at + ".targetContainerName", target);
            }
            for (String field : NOT_EPHEMERAL) {
                JsonNode value = each.path(field);
                if (field.equals("resources") ? !value.isEmpty() : each.hasNonNull(field)) {
                    errors.forbidden(at + "." + field, NOT_FOR_EPHEMERAL);
                }
            }
            JsonNode mounts = each.path("volumeMounts");
            for (int j = 0; j < mounts.size(); j++) {
                for (String field : List.of("subPath", "subPathExpr")) {
                    if (!Trees.text(mounts.path(j), field).isEmpty()) {
                        errors.forbidden(
                                at + ".volumeMounts[" + j + "]." + field, NOT_FOR_EPHEMERAL);
                    }
                }
            }
        }
    }

    private void initContainers(String list, Set<String> names) {
        JsonNode containers = spec.path("initContainers");
        for (int i = 0; i < containers.size(); i++) {
            JsonNode each = containers.path(i);
            String at = list + "[" + i + "]";
            common(each, at);
            RestartRules.onExit(new Field(each, at, errors));
            String name = Trees.text(each, "name");
            if (!name.isEmpty() && !names.add(name)) {
                errors.duplicate(at + ".name", name);
            }
            // Init containers run one after the other, so several may use the same host port.
            hostPorts(each, at, new HashSet<>());
            if (Trees.text(each, "restartPolicy").equals("Always")) {
                probes.validate(each, at, errors);
            } else {
                ProbeRules.forbid(each, at, errors);
                RestartRules.neverOnResize(new Field(each, at, errors).at("resizePolicy"));
            }
        }
    }

    private void common(JsonNode container, String at) {
        String name = Trees.text(container, "name");
        if (name.isEmpty()) {
            errors.required(at + ".name", "");
        } else {
            errors.invalid(at + ".name", name, NameRules.dns1123Label(name));
        }
        Checks.required(container, at, "image", errors);
        Checks.oneOf(container, at, "terminationMessagePolicy", MESSAGES, errors);
        ports(container.path("ports"), at + ".ports");
        EnvRules.env(container.path("env"), at + ".env", errors);
        EnvRules.envFrom(container.path("envFrom"), at + ".envFrom", errors);
        volumes.mounts(container, at + ".volumeMounts", errors);
        volumes.devices(container, at + ".volumeDevices", errors);
        Checks.oneOf(container, at, "imagePullPolicy", PULL, errors);
        ResourceRules.validate(container.path("resources"), at + ".resources", errors);
        Field field = new Field(container, at, errors);
        PodClaims.ofContainer(field.at("resources").at("claims"), spec);
        RestartRules.onResize(field.at("resizePolicy"), spec);
        JsonNode security = container.path("securityContext");
        if (!allowPrivileged && security.path("privileged").asBoolean(false)) {
            errors.forbidden(at + ".securityContext.privileged", Field.BY_POLICY);
        }
        SecurityRules.container(
                security, spec.path("hostUsers").asBoolean(true), at + ".securityContext", errors);
    }

    private void ports(JsonNode ports, String path) {
        Set<String> names = new HashSet<>();
        for (int i = 0; i < ports.size(); i++) {
            JsonNode port = ports.path(i);
            String at = path + "[" + i + "]";
            String name = Trees.text(port, "name");
            if (!name.isEmpty()) {
                List<String> complaints = NameRules.portName(name);
                errors.invalid(at + ".name", name, complaints);
                if (complaints.isEmpty() && !names.add(name)) {
                    errors.duplicate(at + ".name", name);
                }
            }
            long number = port.path("containerPort").asLong(0);
            if (number == 0) {
                errors.required(at + ".containerPort", "");
            } else {
                errors.invalid(at + ".containerPort", number, NameRules.portNumber(number));
            }
            long hostPort = port.path("hostPort").asLong(0);
            if (hostPort != 0) {
                errors.invalid(at + ".hostPort", hostPort, NameRules.portNumber(hostPort));
            }
            Checks.oneOf(port, at, "protocol", PROTOCOLS, errors);
        }
    }

    private void hostPorts(JsonNode container, String at, Set<String> taken) {
        JsonNode ports = container.path("ports");
        for (int i = 0; i < ports.size(); i++) {
            JsonNode port = ports.path(i);
            long number = port.path("hostPort").asLong(0);
            String key =
                    Trees.text(port, "protocol") + "/" + Trees.text(port, "hostIP") + "/" + number;
            if (number != 0 && !taken.add(key)) {
                errors.duplicate(at + ".ports[" + i + "].hostPort", key);
            }
        }
    }
}
