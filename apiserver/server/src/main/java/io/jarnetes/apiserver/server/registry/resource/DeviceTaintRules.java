package io.jarnetes.apiserver.server.registry.resource;

import io.jarnetes.apiserver.server.registry.declaration.Declaration;

/** DeviceTaintRules, with which an administrator taints devices. */
public final class DeviceTaintRules {

    public static final Declaration KIND =
            Declaration.of("resource.k8s.io", "devicetaintrules")
                    .statusKeeps("metadata")
                    .notValidated();

    private DeviceTaintRules() {}
}
