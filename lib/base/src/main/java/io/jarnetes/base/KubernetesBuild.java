package io.jarnetes.base;

import io.jarnetes.base.metrics.Metrics;

/** The release of Kubernetes that all programs report and behave like. */
public final class KubernetesBuild {

    public static final String MAJOR = "1";
    public static final String MINOR = "37";

    /** The exam lab has images of two patch releases, so that its cluster can be upgraded. */
    private static final String PATCH =
            System.getenv().getOrDefault("JARNETES_KUBERNETES_PATCH", "3");

    public static final String VERSION = "v" + MAJOR + "." + MINOR + "." + PATCH;
    public static final String TREE_STATE = "clean";
    public static final String DATE = "2026-01-01T00:00:00Z";
    public static final String COMPILER = "javac";

    private KubernetesBuild() {}

    /** Registers {@code kubernetes_build_info}, whose labels say what {@code /version} says. */
    public static void register(Metrics metrics) {
        metrics.gauges(
                        "kubernetes_build_info",
                        "[BETA] Always 1. The labels describe the version and the platform.",
                        "build_date",
                        "compiler",
                        "git_commit",
                        "git_tree_state",
                        "git_version",
                        "go_version",
                        "major",
                        "minor",
                        "platform")
                .with(DATE, COMPILER, "", TREE_STATE, VERSION, "", MAJOR, MINOR, GoPlatform.name())
                .set(1);
    }
}
