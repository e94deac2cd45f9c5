package io.jarnetes.kubeclient.component;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.os.Platform;
import io.jarnetes.text.GoDuration;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The flags for leader election. */
final class ElectionFlags {
    /** Upstream stretches the pause between attempts by up to this factor. */
    private static final double JITTER = 1.2;

    private final Flag<Boolean> elect;
    private final Flag<Duration> leaseDuration;
    private final Flag<Duration> renewDeadline;
    private final Flag<Duration> retryPeriod;
    private final Flag<String> lockKind;
    private final Flag<String> lockName;
    private final Flag<String> lockNamespace;
    private final Flag<String> identity;

    ElectionFlags(Flags flags, String program) {
        elect = flags.bool("leader-elect", true, "Start a leader election");
        leaseDuration =
                flags.duration(
                        "leader-elect-lease-duration",
                        Duration.ofSeconds(15),
                        "How long others wait for the leader to renew the Lease before they take it over");
        renewDeadline =
                flags.duration(
                        "leader-elect-renew-deadline",
                        Duration.ofSeconds(10),
                        "How long the leader tries to renew the Lease before it gives up");
        retryPeriod =
                flags.duration(
                        "leader-elect-retry-period",
                        Duration.ofSeconds(2),
                        "Pause between attempts to acquire or renew the Lease");
        lockKind = flags.string("leader-elect-resource-lock", "leases", "Must be leases");
        lockName = flags.string("leader-elect-resource-name", program, "Name of the Lease");
        lockNamespace =
                flags.string(
                        "leader-elect-resource-namespace", "kube-system", "Namespace of the Lease");
        identity =
                flags.string(
                        "leader-elect-identity",
                        "",
                        "Name of this instance in the Lease; with the same name, a restart renews its own Lease at once (only in Jarnetes)");
    }

    List<Flag<?>> all() {
        return List.of(
                elect,
                leaseDuration,
                renewDeadline,
                retryPeriod,
                lockKind,
                lockName,
                lockNamespace,
                identity);
    }

    /** See {@link ComponentFlags#leaderElection}. */
    LeaderElector.@Nullable Settings settings(Map<String, String> file) throws IOException {
        boolean on = elect.changed() ? elect.get() : !"false".equals(file.get("leaderElect"));
        if (!on) {
            return null;
        }
        require(lockKind.get().equals("leases"), "resourceLock value must be \"leases\"");
        Duration lease = pickDuration(leaseDuration, file.get("leaseDuration"));
        Duration deadline = pickDuration(renewDeadline, file.get("renewDeadline"));
        Duration retry = pickDuration(retryPeriod, file.get("retryPeriod"));
        // Otherwise another instance could take over while this one still leads.
        require(lease.compareTo(deadline) > 0, "leaseDuration must be greater than renewDeadline");
        require(
                deadline.toNanos() > JITTER * retry.toNanos(),
                "renewDeadline must be greater than retryPeriod*JitterFactor");
        require(retry.isPositive(), "retryPeriod must be greater than zero");
        return new LeaderElector.Settings(
                pick(lockNamespace, file.get("resourceNamespace")),
                pick(lockName, file.get("resourceName")),
                identity.get().isEmpty()
                        ? Platform.current().hostName() + "_" + UUID.randomUUID()
                        : identity.get(),
                lease,
                deadline,
                retry);
    }

    private static void require(boolean met, String message) throws IOException {
        if (!met) {
            throw new IOException(message);
        }
    }

    private static Duration pickDuration(Flag<Duration> flag, @Nullable String other) {
        String text = flag.changed() || other == null ? "" : other;
        Duration given = text.isEmpty() ? Duration.ZERO : GoDuration.parse(text);
        return given.isZero() ? flag.get() : given;
    }

    private static String pick(Flag<String> flag, @Nullable String other) {
        return flag.changed() || other == null || other.isEmpty() ? flag.get() : other;
    }
}
