package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.List;

/** Fields that pods of Windows, or those of Linux, may not have. */
final class OsRules {

    private static final String NOT_FOR_WINDOWS = "cannot be set for a windows pod";
    private static final String NOT_FOR_LINUX = "windows options cannot be set for a linux pod";

    private static final List<String> CONTAINERS_OF_LINUX =
            List.of(
                    "appArmorProfile",
                    "seLinuxOptions",
                    "seccompProfile",
                    "capabilities",
                    "readOnlyRootFilesystem",
                    "privileged",
                    "allowPrivilegeEscalation",
                    "procMount",
                    "runAsUser",
                    "runAsGroup");

    private OsRules() {}

    static void linux(Field spec) {
        windowsOptions(spec).forbiddenIfSet(NOT_FOR_LINUX);
        for (Field container : PodLists.containers(spec)) {
            windowsOptions(container).forbiddenIfSet(NOT_FOR_LINUX);
        }
    }

    static void windows(Field spec) {
        Field context = spec.at("securityContext");
        forbid(context, List.of("appArmorProfile", "seLinuxOptions"));
        forbid(context, List.of("seccompProfile", "fsGroup", "fsGroupChangePolicy"));
        context.at("sysctls").forbiddenUnlessEmpty(NOT_FOR_WINDOWS);
        forbid(context, List.of("runAsUser", "runAsGroup", "supplementalGroups"));
        forbid(context, List.of("supplementalGroupsPolicy", "seLinuxChangePolicy"));
        forbid(spec, List.of("hostUsers"));
        for (String name : List.of("hostPID", "hostIPC")) {
            if (spec.at(name).flag()) {
                spec.at(name).forbidden(NOT_FOR_WINDOWS);
            }
        }
        forbid(spec, List.of("shareProcessNamespace"));
        for (Field container : PodLists.containers(spec)) {
            forbid(container.at("securityContext"), CONTAINERS_OF_LINUX);
        }
    }

    /** Host processes: either all containers of a pod are such, or none. */
    static void hostProcesses(Field spec, boolean allowed) {
        Field common = windowsOptions(spec).at("hostProcess");
        List<Field> containers = PodLists.containers(spec);
        int onHost = 0;
        for (Field container : containers) {
            Field own = windowsOptions(container).at("hostProcess");
            if (common.set() && own.set() && common.flag() != own.flag()) {
                own.invalid(
                        "pod hostProcess value must be identical if both are specified, was "
                                + common.flag());
            }
            onHost += (own.set() ? own : common).flag() ? 1 : 0;
        }
        if (onHost == 0) {
            return;
        }
        if (onHost != containers.size()) {
            spec.invalid(
                    "",
                    "If pod contains any hostProcess containers then all containers must be"
                            + " HostProcess containers");
        }
        Field network = spec.at("hostNetwork");
        if (!network.flag()) {
            network.invalid(
                    false, "hostNetwork must be true if pod contains any hostProcess containers");
        }
        if (!allowed) {
            spec.forbidden("hostProcess containers are " + Field.BY_POLICY);
        }
    }

    private static Field windowsOptions(Field owner) {
        return owner.at("securityContext").at("windowsOptions");
    }

    private static void forbid(Field owner, List<String> names) {
        names.forEach(name -> owner.at(name).forbiddenIfSet(NOT_FOR_WINDOWS));
    }
}
