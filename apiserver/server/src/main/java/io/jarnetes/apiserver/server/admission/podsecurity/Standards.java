package io.jarnetes.apiserver.server.admission.podsecurity;

import io.jarnetes.apiserver.server.admission.podsecurity.Standard.Level;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Which checks each version of a standard has, in the order in which upstream reports them. */
final class Standards {

    /** A check as it is from version {@code since} on; null for a pod that passes. */
    private record Revision(int since, Function<PodView, @Nullable Violation> check) {}

    /**
     * @param stricter the version from which a check of the restricted standard replaces this one;
     *     {@link Standard#LATEST} if none does
     */
    private record Check(int stricter, List<Revision> revisions) {

        /** Null if the version doesn't have the check yet. */
        @Nullable Revision at(int minor) {
            return revisions.reversed().stream()
                    .filter(each -> each.since <= minor)
                    .findFirst()
                    .orElse(null);
        }
    }

    private static final int NEVER = Standard.LATEST;

    private static final Set<String> SE_LINUX =
            Set.of("container_t", "container_init_t", "container_kvm_t");

    private static final Set<String> SYSCTLS =
            Set.of(
                    "kernel.shm_rmid_forced",
                    "net.ipv4.ip_local_port_range",
                    "net.ipv4.tcp_syncookies",
                    "net.ipv4.ping_group_range",
                    "net.ipv4.ip_unprivileged_port_start");

    private static final Set<String> SYSCTLS_27 = with(SYSCTLS, "net.ipv4.ip_local_reserved_ports");
    private static final Set<String> SYSCTLS_29 =
            with(
                    SYSCTLS_27,
                    "net.ipv4.tcp_keepalive_time",
                    "net.ipv4.tcp_fin_timeout",
                    "net.ipv4.tcp_keepalive_intvl",
                    "net.ipv4.tcp_keepalive_probes");
    private static final Set<String> SYSCTLS_32 =
            with(SYSCTLS_29, "net.ipv4.tcp_rmem", "net.ipv4.tcp_wmem");
    private static final Set<String> SYSCTLS_37 =
            with(SYSCTLS_32, "net.ipv4.tcp_slow_start_after_idle", "net.ipv4.tcp_notsent_lowat");

    private static final List<Check> BASELINE =
            List.of(
                    check(NEVER, since(0, ProfileChecks::appArmor)),
                    check(22, since(0, BaselineChecks::capabilities)),
                    check(NEVER, since(0, BaselineChecks::hostNamespaces)),
                    check(0, since(0, BaselineChecks::hostPathVolumes)),
                    check(NEVER, since(0, BaselineChecks::hostPorts)),
                    check(NEVER, since(34, BaselineChecks::hostsOfHandlers)),
                    check(NEVER, since(0, BaselineChecks::privileged)),
                    check(
                            35,
                            since(0, BaselineChecks::procMount),
                            since(35, outsideUserNamespaces(BaselineChecks::procMount))),
                    check(
                            NEVER,
                            since(0, pod -> BaselineChecks.seLinux(pod, SE_LINUX)),
                            since(
                                    31,
                                    pod ->
                                            BaselineChecks.seLinux(
                                                    pod, with(SE_LINUX, "container_engine_t")))),
                    check(
                            19,
                            since(0, ProfileChecks::seccompAnnotations),
                            since(19, ProfileChecks::seccomp)),
                    check(
                            NEVER,
                            since(0, pod -> BaselineChecks.sysctls(pod, SYSCTLS)),
                            since(27, pod -> BaselineChecks.sysctls(pod, SYSCTLS_27)),
                            since(29, pod -> BaselineChecks.sysctls(pod, SYSCTLS_29)),
                            since(32, pod -> BaselineChecks.sysctls(pod, SYSCTLS_32)),
                            since(37, pod -> BaselineChecks.sysctls(pod, SYSCTLS_37))),
                    check(NEVER, since(0, BaselineChecks::hostProcess)));

    private static final List<Check> RESTRICTED =
            List.of(
                    check(
                            NEVER,
                            since(8, RestrictedChecks::privilegeEscalation),
                            since(25, notOnWindows(RestrictedChecks::privilegeEscalation))),
                    check(
                            NEVER,
                            since(22, RestrictedChecks::capabilities),
                            since(25, notOnWindows(RestrictedChecks::capabilities))),
                    check(NEVER, since(35, BaselineChecks::procMount)),
                    check(NEVER, since(0, RestrictedChecks::volumes)),
                    check(
                            NEVER,
                            since(0, RestrictedChecks::nonRoot),
                            since(35, outsideUserNamespaces(RestrictedChecks::nonRoot))),
                    check(
                            NEVER,
                            since(23, RestrictedChecks::rootUser),
                            since(35, outsideUserNamespaces(RestrictedChecks::rootUser))),
                    check(
                            NEVER,
                            since(19, ProfileChecks::seccompRequired),
                            since(25, notOnWindows(ProfileChecks::seccompRequired))));

    private Standards() {}

    private static Check check(int stricter, Revision... revisions) {
        return new Check(stricter, List.of(revisions));
    }

    private static Revision since(int minor, Function<PodView, @Nullable Violation> check) {
        return new Revision(minor, check);
    }

    private static Set<String> with(Set<String> some, String... more) {
        Set<String> all = new TreeSet<>(some);
        all.addAll(Arrays.asList(more));
        return all;
    }

    /** Exempts pods of Windows, which can't have the fields that the check asks for. */
    private static Function<PodView, @Nullable Violation> notOnWindows(
            Function<PodView, @Nullable Violation> check) {
        return pod -> pod.windows() ? null : check.apply(pod);
    }

    private static Function<PodView, @Nullable Violation> outsideUserNamespaces(
            Function<PodView, @Nullable Violation> check) {
        return pod -> pod.inUserNamespace() ? null : check.apply(pod);
    }

    /** What a standard forbids about a pod; empty if the pod meets it. */
    static List<Violation> violations(Standard standard, PodView pod) {
        if (standard.level() == Level.PRIVILEGED) {
            return List.of();
        }
        boolean restricted = standard.level() == Level.RESTRICTED;
        int minor = standard.minor();
        List<@Nullable Revision> checks = new ArrayList<>();
        for (Check check : BASELINE) {
            if (!restricted || check.stricter == NEVER || minor < check.stricter) {
                checks.add(check.at(minor));
            }
        }
        if (restricted) {
            RESTRICTED.forEach(check -> checks.add(check.at(minor)));
        }
        return checks.stream()
                .filter(Objects::nonNull)
                .map(each -> each.check.apply(pod))
                .filter(Objects::nonNull)
                .toList();
    }
}
