package io.jarnetes.cluster.observe;

import io.jarnetes.cluster.network.Answer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Lease;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The Lease of the controller manager or the scheduler. Its holder's name outlasts the holder, and
 * restarts of {@code up} too, so only a renewal shows that the component works.
 */
public final class LeaderLease {

    public static final List<String> COMPONENTS =
            List.of("kube-controller-manager", "kube-scheduler");
    public static final String PATH = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases";

    private final String identity;
    private volatile @Nullable String firstRenewal;

    LeaderLease(String identity) {
        this.identity = identity;
    }

    public static String path(String component) {
        return PATH + "/" + component;
    }

    public static Lease of(Answer answer) {
        return new Lease(KubeObject.of(answer.json()));
    }

    /**
     * Whether our component has renewed the Lease lately, or since the first call. The second test
     * also works if the clocks differ.
     *
     * @param since an earlier renewal doesn't count; {@link Instant#EPOCH} if the start of the
     *     component isn't known
     * @param ahead whether the holder's clock may be far ahead, as in a Java test that moves it
     */
    boolean isRenewed(Lease lease, Instant since, Instant now, boolean ahead) {
        if (!lease.holder().equals(identity)) {
            return false;
        }
        if (firstRenewal == null) {
            firstRenewal = lease.renewTime();
        }
        // A holder gives up after two thirds of the duration. A known start rules out such a run.
        long seconds =
                since.equals(Instant.EPOCH)
                        ? lease.durationSeconds() * 2L / 3
                        : lease.durationSeconds();
        Instant lately = now.minusSeconds(seconds);
        // The start is in the future if the clock was put back.
        Instant from = since.isAfter(lately) && !since.isAfter(now) ? since : lately;
        // After a known start, a time in the future can only come from an earlier run.
        Instant to =
                !since.equals(Instant.EPOCH) ? now : ahead ? Instant.MAX : now.plusSeconds(seconds);
        Instant at = KubeObject.time(lease.renewTime()).orElse(Instant.MIN);
        return !lease.renewTime().equals(firstRenewal) || !(at.isBefore(from) || at.isAfter(to));
    }
}
