package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.PathRules;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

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

    private static final List<String> SE_LINUX_POLICIES = List.of("MountOption", "Recursive");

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

    static void pod(Field spec) {
        Field context = spec.at("securityContext");
        if (!context.set()) {
            return;
        }
        id(context.at("fsGroup"));
        id(context.at("runAsUser"));
        id(context.at("runAsGroup"));
        context.at("supplementalGroups").items().forEach(SecurityRules::id);
        sysctls(context.at("sysctls"), spec);
        context.at("fsGroupChangePolicy").optionalOneOf(FS_GROUP_POLICIES);
        seccomp(context.at("seccompProfile"));
        WindowsOptions.validate(context.at("windowsOptions"));
        appArmor(context.at("appArmorProfile"));
        context.at("supplementalGroupsPolicy").optionalOneOf(GROUP_POLICIES);
        context.at("seLinuxChangePolicy").optionalOneOf(SE_LINUX_POLICIES);
        if (spec.at("shareProcessNamespace").flag() && spec.at("hostPID").flag()) {
            spec.at("shareProcessNamespace")
                    .invalid("ShareProcessNamespace and HostPID cannot both be enabled");
        }
    }

    /** The numeric ID of a user or group. */
    static void id(Field id) {
        id.between(0, Integer.MAX_VALUE);
    }

    private static void sysctls(Field sysctls, Field spec) {
        Set<String> names = new HashSet<>();
        for (Field sysctl : sysctls.items()) {
            Field name = sysctl.at("name");
            String text = name.text();
            if (name.empty()) {
                name.required("");
            } else if (text.length() > SYSCTL_LENGTH || !SYSCTL_PATTERN.matcher(text).matches()) {
                name.invalid(
                        "must have at most %s characters and match regex %s"
                                .formatted(SYSCTL_LENGTH, SYSCTL));
            } else {
                name.unique(names);
            }
            NAMESPACED.forEach((host, pattern) -> {
                if (spec.at(host).flag() && pattern.matcher(text).matches()) {
                    name.invalid("may not be specified when '" + host + "' is true");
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
            type.optionalOneOf(PROFILES);
        }
        return type.text().equals("Localhost");
    }

    static void container(Field context, boolean hostUsers) {
        if (!context.set()) {
            return;
        }
        id(context.at("runAsUser"));
        id(context.at("runAsGroup"));
        Field procMount = context.at("procMount");
        procMount.optionalOneOf(List.of("Default", "Unmasked"));
        if (hostUsers && procMount.text().equals("Unmasked")) {
            procMount.invalid("`hostUsers` must be false to use `Unmasked`");
        }
        seccomp(context.at("seccompProfile"));
        if (context.at("allowPrivilegeEscalation").turnedOff()) {
            noEscalation(context);
        }
        WindowsOptions.validate(context.at("windowsOptions"));
        appArmor(context.at("appArmorProfile"));
    }

    private static void noEscalation(Field context) {
        String refusal = "cannot set `allowPrivilegeEscalation` to false and ";
        if (context.at("privileged").flag()) {
            context.invalidAs("SecurityContext", refusal + "`privileged` to true");
        }
        for (String capability : context.at("capabilities").at("add").texts()) {
            if (capability.equals("CAP_SYS_ADMIN")) {
                context.invalidAs("SecurityContext", refusal + "`capabilities.Add` CAP_SYS_ADMIN");
            }
        }
    }
}
