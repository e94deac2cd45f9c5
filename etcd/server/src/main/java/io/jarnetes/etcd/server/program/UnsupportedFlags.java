package io.jarnetes.etcd.server.program;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.etcd.server.config.BootException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Flags of upstream whose features are missing here. Existing systemd units, manifests and
 * configuration files set many of them to upstream's default. So a value that leaves the feature
 * off is accepted, and any other is refused with an explanation.
 */
final class UnsupportedFlags {
    /**
     * Options of features that are off unless a flag below turns them on: any value is harmless.
     */
    private static final List<String> OPTIONS =
            List.of(
                    "discovery-fallback",
                    "distributed-tracing-address",
                    "distributed-tracing-instance-id",
                    "distributed-tracing-sampling-rate",
                    "distributed-tracing-service-name",
                    "experimental-distributed-tracing-address",
                    "experimental-distributed-tracing-instance-id",
                    "experimental-distributed-tracing-sampling-rate",
                    "experimental-distributed-tracing-service-name",
                    "log-package-levels",
                    "proxy-dial-timeout",
                    "proxy-failure-wait",
                    "proxy-read-timeout",
                    "proxy-refresh-interval",
                    "proxy-write-timeout");

    private record Lacking(Flag<?> flag, Set<String> harmless, String instead) {}

    private final List<Lacking> all = new ArrayList<>();

    UnsupportedFlags(Flags flags) {
        String v2 = "use API v3";
        string(flags, "enable-v2v3", v2, "");
        string(flags, "experimental-enable-v2v3", v2, "");
        string(flags, "proxy", "use a TCP load balancer", "", "off");
        String tracing = "use --log-level=debug to see slow requests";
        bool(flags, "enable-distributed-tracing", tracing);
        bool(flags, "experimental-enable-distributed-tracing", tracing);
        String lock =
                "disable swapping for the process, for example with MemorySwapMax=0 in its systemd"
                        + " unit";
        bool(flags, "memory-mlock", lock);
        bool(flags, "experimental-memory-mlock", lock);
        for (String option : OPTIONS) {
            flags.string(option, "", "Accepted, without effect: its feature is not supported yet.");
        }
    }

    private void string(Flags flags, String name, String instead, String... harmless) {
        Flag<String> flag = flags.string(name, harmless[harmless.length - 1], "Not supported yet.");
        all.add(new Lacking(flag, Set.of(harmless), instead));
    }

    private void bool(Flags flags, String name, String instead) {
        all.add(
                new Lacking(
                        flags.bool(name, false, "Not supported yet."), Set.of("false"), instead));
    }

    /**
     * @throws BootException if a flag asks for a missing feature
     */
    void refuse() {
        for (Lacking one : all) {
            if (!one.harmless().contains(String.valueOf(one.flag().get()))) {
                throw new BootException(
                        "--%s is not supported yet by Jarnetes: %s"
                                .formatted(one.flag().name(), one.instead()));
            }
        }
    }
}
