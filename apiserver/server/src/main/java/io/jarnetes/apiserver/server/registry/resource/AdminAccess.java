package io.jarnetes.apiserver.server.registry.resource;

import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.WriteGuard;
import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.JsonNode;

/**
 * Admin access reaches devices that others are using, so only claims in namespaces with a label may
 * ask for it or be given it.
 */
record AdminAccess(Registry registry) implements WriteGuard {

    private static final String LABEL = "resource.kubernetes.io/admin-access";

    @Override
    public void afterValidation(Write write) {
        boolean template = write.resource().resource().equals("resourceclaimtemplates");
        JsonNode old = write.old();
        // The spec can't change, so an update can only add it to the status.
        String path =
                old == null
                        ? requested(template ? write.object().path("spec") : write.object())
                        : granted(write.object());
        if (path.isEmpty() || (old != null && !granted(old).isEmpty())) {
            return;
        }
        JsonNode namespace =
                registry.store("", "namespaces").find("", write.context().namespace()).orElse(null);
        FieldErrors errors = new FieldErrors();
        if (!Trees.text(namespace, "metadata", "labels", LABEL).equals("true")) {
            errors.forbidden(
                    path,
                    "admin access to devices requires the `"
                            + LABEL
                            + ": true` label on the containing namespace");
        }
        write.refuse(template ? "ResourceClaimTemplate" : "ResourceClaim", errors);
    }

    private static String requested(JsonNode claim) {
        return first(claim, "spec.devices.requests", "exactly", "adminAccess");
    }

    private static String granted(JsonNode claim) {
        return first(claim, "status.allocation.devices.results", "adminAccess");
    }

    /** The path of the first flag that is set in a list; empty if there is none. */
    private static String first(JsonNode claim, String list, String... flag) {
        JsonNode items = Trees.at(claim, list.split("\\."));
        for (int i = 0; i < items.size(); i++) {
            if (Trees.flag(items.get(i), flag)) {
                return list + "[" + i + "].adminAccess";
            }
        }
        return "";
    }
}
