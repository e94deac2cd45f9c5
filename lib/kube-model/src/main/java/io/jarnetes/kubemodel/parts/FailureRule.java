package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** A rule for what a failure of a pod means to its Job. */
public record FailureRule(JsonNode tree) {

    /** FailJob, FailIndex, Ignore or Count. */
    public String action() {
        return Trees.text(tree, "action");
    }

    /** Whether it looks at exit codes instead of conditions. */
    public boolean onExitCodes() {
        return Trees.present(tree, "onExitCodes");
    }

    /** The container whose exit code it looks at; empty for any. */
    public String containerName() {
        return Trees.text(tree, "onExitCodes", "containerName");
    }

    /** Whether it applies to this exit code. */
    public boolean matches(int exitCode) {
        boolean listed = false;
        for (JsonNode value : Trees.at(tree, "onExitCodes", "values")) {
            listed |= value.asInt(0) == exitCode;
        }
        return listed == Trees.text(tree, "onExitCodes", "operator").equals("In");
    }

    /** The conditions that it applies to; only their type and status count. */
    public List<Condition> onPodConditions() {
        return Trees.all(tree.path("onPodConditions"), Condition::new);
    }
}
