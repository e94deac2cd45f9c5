package io.jarnetes.controllermanager;

import io.jarnetes.controllermanager.framework.Settings;
import io.jarnetes.kubeclient.component.LeaderElector;
import io.jarnetes.kubeclient.component.ServingConfig;
import io.jarnetes.net.kubeconfig.KubeConfig;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a controller manager.
 *
 * @param kubeconfig the apiserver and the manager's own credentials
 * @param leaderElection null to work without a Lease
 * @param controllers as {@code --controllers}: names, {@code -name}, {@code *}
 * @param useServiceAccountCredentials whether each controller acts as its own service account
 * @param serving health and metrics over HTTPS; null for none
 * @param settings the flags of single controllers, such as the autoscaler
 * @param headStart until it completes, only the controllers that a new cluster and its Deployments
 *     need are started
 */
public record ControllerManagerConfig(
        KubeConfig kubeconfig,
        LeaderElector.@Nullable Settings leaderElection,
        List<String> controllers,
        boolean useServiceAccountCredentials,
        @Nullable ServingConfig serving,
        Settings settings,
        CompletableFuture<?> headStart) {

    public ControllerManagerConfig {
        controllers = List.copyOf(controllers);
    }
}
