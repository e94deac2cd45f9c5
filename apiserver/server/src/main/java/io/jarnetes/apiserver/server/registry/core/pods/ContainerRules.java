package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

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

    private final Field spec;
    private final VolumeRules volumes;
    private final ProbeRules probes;
    private final boolean allowPrivileged;
    private final Set<String> names = new HashSet<>();

    ContainerRules(Field spec, VolumeRules volumes, boolean allowPrivileged) {
        this.spec = spec;
        this.volumes = volumes;
        this.probes = new ProbeRules(spec.at("terminationGracePeriodSeconds").number());
        this.allowPrivileged = allowPrivileged;
    }

    void validate() {
        spec.at("containers").needed();
        List<Field> containers = spec.at("containers").items();
        for (Field container : containers) {
            common(container);
            container.at("name").unique(names);
            probes.validate(container);
            RestartRules.onExit(container);
        }
        Set<String> hostPorts = new HashSet<>();
        containers.forEach(container -> hostPorts(container, hostPorts));
        spec.at("initContainers").items().forEach(this::initContainer);
        Set<String> targets = Set.copyOf(names);
        spec.at("ephemeralContainers").items().forEach(each -> ephemeralContainer(each, targets));
    }

    /**
     * Ephemeral containers are for inspecting the others, so they may not have fields that other
     * parts of the cluster rely on, such as ports and probes.
     */
    private void ephemeralContainer(Field container, Set<String> targets) {
        common(container);
        trimmed(container.at("image"));
        container.at("name").unique(names);
        Field target = container.at("targetContainerName");
        if (!target.empty() && !targets.contains(target.text())) {
            target.notFound();
        }
        for (String name : container.setAmong(NOT_EPHEMERAL)) {
            if (!name.equals("resources") || !container.at(name).empty()) {
                container.at(name).forbidden(NOT_FOR_EPHEMERAL);
            }
        }
        for (Field mount : container.at("volumeMounts").items()) {
            mount.at("subPath").forbiddenUnlessEmpty(NOT_FOR_EPHEMERAL);
            mount.at("subPathExpr").forbiddenUnlessEmpty(NOT_FOR_EPHEMERAL);
        }
    }

    private void initContainer(Field container) {
        common(container);
        RestartRules.onExit(container);
        if (!container.at("name").empty()) {
            container.at("name").unique(names);
        }
        // Init containers run one after the other, so several may use the same host port.
        hostPorts(container, new HashSet<>());
        if (container.at("restartPolicy").text().equals("Always")) {
            probes.validate(container);
        } else {
            ProbeRules.forbid(container);
            RestartRules.neverOnResize(container.at("resizePolicy"));
        }
    }

    private void common(Field container) {
        container.at("name").needed(NameRules::dns1123Label);
        container.at("image").needed();
        container.at("terminationMessagePolicy").nonEmptyOneOf(MESSAGES);
        ports(container.at("ports"));
        EnvRules.env(container.at("env"));
        EnvRules.envFrom(container.at("envFrom"));
        volumes.mounts(container);
        volumes.devices(container);
        container.at("imagePullPolicy").nonEmptyOneOf(PULL);
        ResourceRules.validate(container.at("resources"));
        PodClaims.ofContainer(container.at("resources").at("claims"), spec.value());
        RestartRules.onResize(container.at("resizePolicy"), spec.value());
        Field security = container.at("securityContext");
        if (!allowPrivileged && security.at("privileged").flag()) {
            security.at("privileged").forbidden(Field.BY_POLICY);
        }
        SecurityRules.container(security, !spec.at("hostUsers").turnedOff());
    }

    static void trimmed(Field image) {
        if (!image.text().equals(image.text().strip())) {
            image.invalid("must not have leading or trailing whitespace");
        }
    }

    private static void ports(Field ports) {
        Set<String> names = new HashSet<>();
        for (Field port : ports.items()) {
            Field name = port.at("name");
            if (!name.empty() && NameRules.portName(name.text()).isEmpty()) {
                name.unique(names);
            } else {
                name.unlessEmpty(NameRules::portName);
            }
            if (port.at("containerPort").number() == 0) {
                port.at("containerPort").required("");
            } else {
                port.at("containerPort").port();
            }
            if (port.at("hostPort").number() != 0) {
                port.at("hostPort").port();
            }
            port.at("protocol").nonEmptyOneOf(PROTOCOLS);
        }
    }

    private static void hostPorts(Field container, Set<String> taken) {
        for (Field port : container.at("ports").items()) {
            long number = port.at("hostPort").number();
            String key = port.at("protocol").text() + "/" + port.at("hostIP").text() + "/" + number;
            if (number != 0 && !taken.add(key)) {
                port.at("hostPort").duplicate(key);
            }
        }
    }
}
