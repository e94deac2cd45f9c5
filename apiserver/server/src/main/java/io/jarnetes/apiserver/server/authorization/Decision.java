package io.jarnetes.apiserver.server.authorization;

/**
 * An authorizer's answer.
 *
 * @param reason shown to the client; may be empty
 * @param error why an authorizer couldn't decide, as when its webhook is down; empty if all could
 */
public record Decision(Verdict verdict, String reason, String error) {

    /**
     * Allowed and denied are final. No opinion passes the question to the next authorizer; after
     * the last one, the request is denied.
     */
    public enum Verdict {
        ALLOW,
        DENY,
        NO_OPINION
    }

    public static Decision allow(String reason) {
        return new Decision(Verdict.ALLOW, reason, "");
    }

    public static Decision deny(String reason) {
        return new Decision(Verdict.DENY, reason, "");
    }

    public static Decision noOpinion(String reason) {
        return new Decision(Verdict.NO_OPINION, reason, "");
    }

    public boolean allowed() {
        return verdict == Verdict.ALLOW;
    }

    public Decision withError(String why) {
        return new Decision(verdict, reason, why);
    }

    public boolean failed() {
        return !error.isEmpty();
    }

    /** The error and the reason, for refusals that have only one text. */
    public String explanation() {
        return failed() && !reason.isEmpty() ? error + ": " + reason : error + reason;
    }
}
