package io.jarnetes.status;

import io.jarnetes.cluster.advice.Finding;
import java.util.List;

/**
 * One admission webhook.
 *
 * @param kind the kind of its configuration, as kubectl spells it
 * @param owner the name of its configuration
 * @param target its URL, or its Service as NAMESPACE/NAME
 */
public record Webhook(String kind, String owner, String name, String target, Obstacle obstacle) {
    public enum Obstacle {
        /** It may answer, or its failure blocks no request. */
        NONE,
        NO_SERVICE,
        NO_ENDPOINTS,
        CLOSED_PORT
    }

    boolean isDead() {
        return obstacle != Obstacle.NONE;
    }

    /**
     * @param message its refusal, which is shown unless it is dead
     */
    Finding finding(String message, String effect, Evidence seen) {
        String why =
                switch (obstacle) {
                    case NONE -> "refuses requests: " + message;
                    case NO_SERVICE -> "can't answer: the Service " + target + " doesn't exist";
                    case NO_ENDPOINTS ->
                            "can't answer: the Service " + target + " has no ready endpoints";
                    case CLOSED_PORT -> "can't answer: nothing listens at " + target;
                };
        return Kind.WEBHOOK.of(
                "the webhook %s of %s/%s %s".formatted(name, kind, owner, why),
                List.of(effect),
                List.of(seen.kubectl("delete", kind, owner)));
    }
}
