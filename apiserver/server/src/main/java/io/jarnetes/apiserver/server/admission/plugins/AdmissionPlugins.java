package io.jarnetes.apiserver.server.admission.plugins;

import io.jarnetes.apiserver.server.admission.AdmissionChain;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** All plugins that upstream knows, those that are on, and the chain of them. */
public final class AdmissionPlugins {

    /** Upstream's order. */
    private static final List<String> ORDER =
            List.of(
                    "AlwaysAdmit",
                    "NamespaceAutoProvision",
                    "NamespaceLifecycle",
                    "NamespaceExists",
                    "LimitPodHardAntiAffinityTopology",
                    "LimitRanger",
                    "ServiceAccount",
                    "NodeRestriction",
                    "TaintNodesByCondition",
                    "AlwaysPullImages",
                    "ImagePolicyWebhook",
                    "PodSecurity",
                    "PodNodeSelector",
                    "Priority",
                    "DefaultTolerationSeconds",
                    "PodTolerationRestriction",
                    "EventRateLimit",
                    "ExtendedResourceToleration",
                    "DefaultStorageClass",
                    "StorageObjectInUseProtection",
                    "PodGroupProtection",
                    "OwnerReferencesPermissionEnforcement",
                    "PersistentVolumeClaimResize",
                    "RuntimeClass",
                    "CertificateApproval",
                    "CertificateSigning",
                    "ClusterTrustBundleAttest",
                    "CertificateSubjectRestriction",
                    "DefaultIngressClass",
                    "DenyServiceExternalIPs",
                    "PodTopologyLabels",
                    "NodeDeclaredFeatureValidator",
                    "PodResizeValidator",
                    "MutatingAdmissionPolicy",
                    "MutatingAdmissionWebhook",
                    "ValidatingAdmissionPolicy",
                    "ValidatingAdmissionWebhook",
                    "ResourceQuota",
                    "AlwaysDeny");

    /** On unless disabled; those that upstream has behind a closed feature gate do nothing. */
    private static final Set<String> DEFAULT_ON =
            Set.of(
                    "NamespaceLifecycle",
                    "LimitRanger",
                    "ServiceAccount",
                    "TaintNodesByCondition",
                    "PodSecurity",
                    "Priority",
                    "DefaultTolerationSeconds",
                    "DefaultStorageClass",
                    "StorageObjectInUseProtection",
                    "PodGroupProtection",
                    "PersistentVolumeClaimResize",
                    "RuntimeClass",
                    "CertificateApproval",
                    "CertificateSigning",
                    "ClusterTrustBundleAttest",
                    "CertificateSubjectRestriction",
                    "DefaultIngressClass",
                    "PodTopologyLabels",
                    "NodeDeclaredFeatureValidator",
                    "PodResizeValidator",
                    "MutatingAdmissionPolicy",
                    "MutatingAdmissionWebhook",
                    "ValidatingAdmissionPolicy",
                    "ValidatingAdmissionWebhook",
                    "ResourceQuota");

    private final Map<String, AdmissionPlugin> plugins = new HashMap<>();

    /**
     * @param plugins all that are implemented, in any order
     */
    @Inject
    public AdmissionPlugins(Set<AdmissionPlugin> plugins) {
        plugins.forEach(plugin -> this.plugins.put(plugin.name(), plugin));
    }

    /**
     * @throws IllegalArgumentException for names that upstream doesn't know, and for names in both
     *     lists
     */
    public static void check(List<String> enabled, List<String> disabled) {
        check("enable-admission-plugins", enabled);
        check("disable-admission-plugins", disabled);
        for (String name : enabled) {
            if (disabled.contains(name)) {
                throw new IllegalArgumentException(
                        "["
                                + name
                                + "] in enable-admission-plugins and disable-admission-plugins"
                                + " overlapped");
            }
        }
    }

    /**
     * The chain of the plugins that are on.
     *
     * @param enabled {@code --enable-admission-plugins}
     * @param disabled {@code --disable-admission-plugins}
     * @throws IllegalArgumentException for names that upstream doesn't know
     */
    public AdmissionChain chain(List<String> enabled, List<String> disabled) {
        check(enabled, disabled);

        Set<String> on = new HashSet<>(DEFAULT_ON);
        on.addAll(enabled);
        disabled.forEach(on::remove);
        on.retainAll(plugins.keySet());
        return new AdmissionChain(ORDER.stream().filter(on::contains).map(plugins::get).toList());
    }

    /**
     * Checks the names in the old flag {@code --admission-control}, which lists all plugins that
     * are to be on.
     *
     * @throws IllegalArgumentException for names that upstream doesn't know
     */
    public static void checkOnly(List<String> names) {
        check("admission-control", names);
    }

    /** All plugins except these. */
    public static List<String> without(List<String> names) {
        return ORDER.stream().filter(name -> !names.contains(name)).toList();
    }

    private static void check(String flag, List<String> names) {
        for (String name : names) {
            if (!ORDER.contains(name)) {
                throw new IllegalArgumentException(flag + " plugin \"" + name + "\" is unknown");
            }
        }
    }
}
