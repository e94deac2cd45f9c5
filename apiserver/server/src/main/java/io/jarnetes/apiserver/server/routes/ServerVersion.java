package io.jarnetes.apiserver.server.routes;

import io.jarnetes.base.GoPlatform;
import io.jarnetes.base.KubernetesBuild;
import io.jarnetes.base.compatibility.EffectiveVersion;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The version that this server reports: that of the Kubernetes whose API it serves. */
public final class ServerVersion {

    /** The version of Kubernetes that is served. */
    public static final String GIT_VERSION = KubernetesBuild.VERSION;

    private ServerVersion() {}

    /** {@code /version}, fields in upstream's order. */
    static ObjectNode tree(EffectiveVersion version) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("major", KubernetesBuild.MAJOR)
                .put("minor", KubernetesBuild.MINOR)
                .put("emulationMajor", "1")
                .put("emulationMinor", String.valueOf(version.emulated()))
                .put("minCompatibilityMajor", "1")
                .put("minCompatibilityMinor", String.valueOf(version.minCompatibility()))
                .put("gitVersion", GIT_VERSION)
                .put("gitCommit", "")
                .put("gitTreeState", KubernetesBuild.TREE_STATE)
                .put("buildDate", KubernetesBuild.DATE)
                .put("goVersion", "")
                .put("compiler", KubernetesBuild.COMPILER)
                .put("platform", GoPlatform.name());
    }
}
