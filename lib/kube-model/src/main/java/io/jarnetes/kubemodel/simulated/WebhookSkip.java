package io.jarnetes.kubemodel.simulated;

import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** How a user lets requests pass admission webhooks whose Pods are simulated. */
public final class WebhookSkip {

    /** The flag of kube-apiserver that skips all of them, without its dashes. */
    public static final String FLAG = "skip-simulated-webhooks";

    /** Where the API server lists these webhooks. Only administrators may read it by default. */
    public static final String REPORT_PATH = "/debug/simulated-webhooks";

    private static final String ANNOTATION = "jarnetes.io/skip-webhooks";

    private WebhookSkip() {}

    public static boolean isAnnotated(JsonNode configuration) {
        return Trees.text(configuration, "metadata", "annotations", ANNOTATION).equals("true");
    }

    /**
     * The arguments with which kubectl annotates a configuration.
     *
     * @param kind as kubectl spells it
     */
    public static List<String> kubectl(String kind, String name) {
        return List.of("annotate", "--overwrite", kind, name, ANNOTATION + "=true");
    }
}
