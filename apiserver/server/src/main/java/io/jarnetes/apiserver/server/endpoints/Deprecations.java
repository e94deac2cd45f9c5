package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The warning in every response about a deprecated kind: upstream's {@code APILifecycleDeprecated}
 * for the built-in kinds, as {@code deprecation.WarningMessage} words it. As in upstream, it
 * doesn't depend on the emulated version.
 */
final class Deprecations {

    private static final String USE_V1 = "; use %s/v1 %s";

    /** By version and kind, or only by the version if all its kinds are deprecated. */
    private static final Map<String, String> SINCE =
            Map.ofEntries(
                    Map.entry("v1 ComponentStatus", "v1.19+"),
                    Map.entry("v1 Endpoints", "v1.33+; use discovery.k8s.io/v1 EndpointSlice"),
                    Map.entry("admissionregistration.k8s.io/v1alpha1", since(35, 38)),
                    Map.entry("admissionregistration.k8s.io/v1beta1", since(37, 40) + USE_V1),
                    Map.entry("certificates.k8s.io/v1alpha1", since(34, 37)),
                    Map.entry("certificates.k8s.io/v1beta1", since(37, 40) + USE_V1),
                    Map.entry("coordination.k8s.io/v1alpha2", since(35, 38)),
                    Map.entry("coordination.k8s.io/v1beta1", since(36, 39)),
                    Map.entry("networking.k8s.io/v1beta1", since(34, 37)),
                    Map.entry("resource.k8s.io/v1alpha3 DeviceTaintRule", since(36, 39)),
                    Map.entry("resource.k8s.io/v1beta1", since(35, 38)),
                    Map.entry("resource.k8s.io/v1beta2 DeviceClass", since(36, 39)),
                    Map.entry("resource.k8s.io/v1beta2 ResourceClaim", since(36, 39)),
                    Map.entry("resource.k8s.io/v1beta2 ResourceClaimTemplate", since(36, 39)),
                    Map.entry("resource.k8s.io/v1beta2 ResourceSlice", since(36, 39)),
                    Map.entry("storage.k8s.io/v1beta1", since(34, 37) + USE_V1),
                    Map.entry("storagemigration.k8s.io/v1beta1", since(37, 40) + USE_V1));

    private Deprecations() {}

    private static String since(int deprecated, int removed) {
        return "v1." + deprecated + "+, unavailable in v1." + removed + "+";
    }

    /** Null for kinds that aren't deprecated. */
    static @Nullable String of(GroupVersionKind kind) {
        String name = kind.apiVersion() + " " + kind.kind();
        String since = SINCE.getOrDefault(name, SINCE.get(kind.apiVersion()));
        return since == null
                ? null
                : name + " is deprecated in " + since.formatted(kind.group(), kind.kind());
    }
}
