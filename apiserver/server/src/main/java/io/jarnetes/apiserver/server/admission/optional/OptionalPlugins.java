package io.jarnetes.apiserver.server.admission.optional;

import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.NamespaceCreator;
import io.jarnetes.apiserver.server.admission.nodes.NodeRestriction;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.apiserver.server.registry.ServedResources;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import java.io.IOException;
import java.util.Optional;

/** Makes the plugins that are off by default. */
public record OptionalPlugins(
        Listers listers,
        Authorizer authorizer,
        ServedResources served,
        NamespaceCreator namespaces,
        Metrics metrics,
        Log log) {

    /**
     * The plugin of that name; empty for one that is on by default.
     *
     * @param settings in YAML or JSON; empty for none
     * @throws IOException when a file that they name can't be read
     * @throws IllegalArgumentException saying what is wrong in them
     */
    public Optional<AdmissionPlugin> make(String name, byte[] settings) throws IOException {
        return Optional.ofNullable(
                switch (name) {
                    case "AlwaysAdmit" -> new AlwaysAdmit();
                    case "AlwaysDeny" -> new AlwaysDeny();
                    case "AlwaysPullImages" -> new AlwaysPullImages();
                    case "DenyServiceExternalIPs" -> new DenyServiceExternalIPs();
                    case "EventRateLimit" -> EventRateLimit.read(settings, System::nanoTime);
                    case "ExtendedResourceToleration" -> new ExtendedResourceToleration();
                    case "ImagePolicyWebhook" ->
                            new ImagePolicyWebhook(settings, System::nanoTime, metrics, log);
                    case "LimitPodHardAntiAffinityTopology" ->
                            new LimitPodHardAntiAffinityTopology();
                    case "NamespaceAutoProvision" ->
                            new NamespaceAutoProvision(listers, namespaces);
                    case "NamespaceExists" -> new NamespaceExists(listers);
                    case "NodeRestriction" -> new NodeRestriction(listers, authorizer);
                    case "OwnerReferencesPermissionEnforcement" ->
                            new OwnerReferencesPermissionEnforcement(authorizer, served);
                    case "PodNodeSelector" -> PodNodeSelector.read(listers, settings);
                    case "PodTolerationRestriction" ->
                            PodTolerationRestriction.read(listers, settings);
                    default -> null;
                });
    }
}
