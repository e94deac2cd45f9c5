package io.jarnetes.scheduler;

import io.jarnetes.kubeclient.component.LeaderElector;
import io.jarnetes.kubeclient.component.ServingConfig;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.scheduler.framework.Profile;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a scheduler.
 *
 * @param kubeconfig the apiserver and the credentials of {@code system:kube-scheduler}
 * @param leaderElection null to work without a Lease
 * @param serving health and metrics over HTTPS; null for none
 * @param profiles one for each scheduler name that this program serves
 * @param longestUnschedulable the time after which a pod that fits no node is tried again in any
 *     case
 * @param host the name of this instance in events
 */
public record SchedulerConfig(
        KubeConfig kubeconfig,
        LeaderElector.@Nullable Settings leaderElection,
        @Nullable ServingConfig serving,
        List<Profile> profiles,
        Duration firstBackoff,
        Duration lastBackoff,
        Duration longestUnschedulable,
        String host) {

    /** Upstream's {@code --pod-max-in-unschedulable-pods-duration}. */
    static final Duration LONGEST_UNSCHEDULABLE = Duration.ofMinutes(5);

    public SchedulerConfig {
        profiles = List.copyOf(profiles);
    }
}
