package io.jarnetes.tests.kubernetes.comparison;

import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;

/** The API server that ours is compared with. {@code -Dupstream=1.36} chooses the second. */
enum UpstreamVersion {
    /** The default, because a package has it. */
    OLDER(34, "kubernetes"),
    /** The version that we serve. It takes minutes to build. */
    SERVED(36, "kubernetes-1.36");

    private final int minor;
    private final String folder;

    UpstreamVersion(int minor, String folder) {
        this.minor = minor;
        this.folder = folder;
    }

    static UpstreamVersion chosen() {
        String name = System.getProperty("upstream", "1.34");
        return switch (name) {
            case "1.34" -> OLDER;
            case "1.36" -> SERVED;
            default ->
                    throw new IllegalArgumentException(
                            "-Dupstream=" + name + ": must be 1.34 or 1.36");
        };
    }

    /** Its path among upstream's programs. */
    String program() {
        return folder + "/usr/bin/kube-apiserver";
    }

    boolean has(ResourceDefinition resource) {
        return ResourceTable.introduced(resource) <= minor;
    }
}
