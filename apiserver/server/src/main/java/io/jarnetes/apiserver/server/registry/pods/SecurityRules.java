package io.jarnetes.apiserver.server.registry.pods;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.InternalForm;
import io.jarnetes.apiserver.server.registry.validation.PathRules;
import io.jarnetes.kubemodel.Trees;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Security contexts of pods and containers. */
final class SecurityRules {

    private static final int SYSCTL_LENGTH = 253;
    private static final String SEGMENT = "[a-z0-9]([-_a-z0-9]*[a-z0-9])?";
    private static final String SYSCTL = "^(" + SEGMENT + "[\\./])*" + SEGMENT + "$";
    private static final Pattern SYSCTL_PATTERN = Pattern.compile(SYSCTL);
    static final List<String> PROFILES = List.of("Localhost", "RuntimeDefault", "Unconfined");
    private static final List<String> FS_GROUP_POLICIES = List.of("Always", "OnRootMismatch");
    private static final List<String> GROUP_POLICIES = List.of("Merge", "Strict");

    private static final int MAX_PROFILE_BYTES = 4095;

    /** MountOption needs a feature gate that is off. */
    private static final List<String> SE_LINUX_POLICIES = List.of("Recursive");

    /**
     * The sysctls that belong to a namespace of the kernel, by the field that shares the host's.
     */
    private static final Map<String, Pattern> NAMESPACED =
            Map.of(
                    "hostNetwork",
                    Pattern.compile("net[./].*"),
                    "hostIPC",
                    Pattern.compile(
                            "kernel[./](sem|shm(all|max|mni|_rmid_forced)?|msg(max|mnb|mni)?)"
                                    + "|fs(\\.mqueue\\.|/mqueue/).*"));

    private SecurityRules() {}

    static void pod(JsonNode spec, String at, FieldErrors errors) {
        JsonNode context = spec.path("securityContext");
        if (!context.isObject()) {
            return;
        }
        Field field = new Field(context, at, errors);
        Checks.id(context, at, "fsGroup", errors);
        Checks.id(context, at, "runAsUser", errors);
        Checks.id(context, at, "runAsGroup", errors);
        int i = 0;
        for (JsonNode group : context.path("supplementalGroups")) {
            Checks.id(group, at + ".supplementalGroups[" + i++ + "]", errors);
        }
        if (spec.path("shareProcessNamespace").asBoolean(false)
                && spec.path("hostPID").asBoolean(false)) {
            errors.invalid(
                    at + ".shareProcessNamespace",
                    true,
                    "ShareProcessNamespace and HostPID cannot both be enabled");
        }
        sysctls(spec, context.path("sysctls"), at + ".sysctls", errors);
        Checks.supported(context, at, "fsGroupChangePolicy", FS_GROUP_POLICIES, errors);
        seccomp(field.at("seccompProfile"));
        WindowsOptions.validate(field.at("windowsOptions"));
        appArmor(field.at("appArmorProfile"));
        Checks.supported(context, at, "supplementalGroupsPolicy", GROUP_POLICIES, errors);
        Checks.supported(context, at, "seLinuxChangePolicy", SE_LINUX_POLICIES, errors);
    }

    private static void sysctls(JsonNode spec, JsonNode list, String path, FieldErrors errors) {
        Set<String> names = new HashSet<>();
        int i = 0;
        for (JsonNode each : list) {
            String at = path + "[" + i++ + "].name";
            String name = Trees.text(each, "name");
            if (name.isEmpty()) {
                errors.required(at, "");
            } else if (name.length() > SYSCTL_LENGTH || !SYSCTL_PATTERN.matcher(name).matches()) {
                errors.invalid(
                        at,
                        name,
                        "must have at most "
                                + SYSCTL_LENGTH
                                + " characters and match regex "
                                + SYSCTL);
            } else if (!names.add(name)) {
                errors.duplicate(at, name);
            }
            NAMESPACED.forEach((host, sysctls) -> {
                if (Trees.flag(spec, host) && sysctls.matcher(name).matches()) {
                    errors.invalid(at, name, "may not be specified when '" + host + "' is true");
                }
            });
        }
    }

    private static void seccomp(Field profile) {
        Field file = profile.at("localhostProfile");
        if (isLocal(profile, "seccompProfile")) {
            if (!file.set()) {
                file.required("must be set when seccomp type is Localhost");
            }
            file.follows(PathRules::descending);
        } else if (file.set()) {
            profile.called(file.path())
                    .invalidAs("SeccompProfile", "can only be set when seccomp type is Localhost");
        }
    }

    private static void appArmor(Field profile) {
        Field name = profile.at("localhostProfile");
        if (isLocal(profile, "appArmorProfile")) {
            if (name.empty()) {
                name.required("must be set when AppArmor type is Localhost");
            } else if (!name.text().equals(name.text().strip())) {
                name.invalid("must not be padded with whitespace");
            }
            name.maxBytes(MAX_PROFILE_BYTES);
        } else if (name.set() && PROFILES.contains(profile.at("type").text())) {
            name.invalid("can only be set when AppArmor type is Localhost");
        }
    }

    /** Checks the type of a profile, and returns whether it is one of the node's own. */
    private static boolean isLocal(Field profile, String name) {
        Field type = profile.at("type");
        if (profile.set() && type.empty()) {
            type.required("type is required when " + name + " is set");
        } else {
            type.supported(PROFILES);
        }
        return type.text().equals("Localhost");
    }

    static void container(JsonNode context, boolean hostUsers, String at, FieldErrors errors) {
        if (!context.isObject()) {
            return;
        }
        Field field = new Field(context, at, errors);
        Checks.id(context, at, "runAsUser", errors);
        Checks.id(context, at, "runAsGroup", errors);
        procMount(context, hostUsers, at, errors);
        seccomp(field.at("seccompProfile"));
        JsonNode escalation = context.path("allowPrivilegeEscalation");
        if (escalation.isBoolean() && !escalation.asBoolean()) {
            if (context.path("privileged").asBoolean(false)) {
                errors.invalid(
                        at,
                        InternalForm.of("SecurityContext", context),
                        "cannot set `allowPrivilegeEscalation` to false and `privileged` to true");
            }
            for (JsonNode capability : context.path("capabilities").path("add")) {
                if (capability.asString("").equals("CAP_SYS_ADMIN")) {
                    errors.invalid(
                            at,
                            InternalForm.of("SecurityContext", context),
                            "cannot set `allowPrivilegeEscalation` to false and `capabilities.Add`"
                                    + " CAP_SYS_ADMIN");
                }
            }
        }
        WindowsOptions.validate(field.at("windowsOptions"));
        appArmor(field.at("appArmorProfile"));
    }

    private static void procMount(
            JsonNode context, boolean hostUsers, String at, FieldErrors errors) {
        Checks.supported(context, at, "procMount", List.of("Default", "Unmasked"), errors);
        if (hostUsers && Trees.text(context, "procMount").equals("Unmasked")) {
            errors.invalid(
                    at + ".procMount", "Unmasked", "`hostUsers` must be false to use `Unmasked`");
        }
    }
}
