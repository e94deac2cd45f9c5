package io.jarnetes.testing;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the status fields that custom resources commonly have instead of conditions. Only whole
 * values count: Forwarding or FailoverReady may well be final states.
 *
 * <ul>
 *   <li>{@code ready} must be true, {@code 3/3} or the like, or a count that reaches {@code
 *       spec.replicas}, which is 1 if it is missing.
 *   <li>If there is a {@code readyReplicas} or {@code availableReplicas}, one of them must reach
 *       {@code spec.replicas}.
 *   <li>{@code error} and {@code errorMessage} must be empty, or a word such as {@code none}.
 *   <li>{@code phase}, {@code state} and {@code status} are looked up in the two lists below.
 * </ul>
 */
final class StatusFields {

    private static final Set<String> FINISHED =
            words(
                    """
                    ready running active available healthy ok success successful succeeded complete
                    completed done deployed synced bound provisioned serving listening true yes
                    """);

    private static final Set<String> UNFINISHED =
            words(
                    """
                    new init pending queued waiting inprogress progressing processing reconciling
                    initializing creating provisioning installing deploying starting updating upgrading
                    scaling deleting terminating failed failure error invalid rejected denied degraded
                    down stopped notready unready unavailable unhealthy unknown timedout aborted
                    crashloopbackoff false no
                    """);

    private static final Set<String> NO_ERROR =
            words("none no noerror noerrors false 0 null nil na ok");

    private StatusFields() {}

    private static Set<String> words(String text) {
        return Set.of(text.strip().split("\\s+"));
    }

    /** Makes InProgress, IN_PROGRESS and "in progress" equal. */
    private static String word(Tree value) {
        return value.text().toLowerCase(Locale.ROOT).replaceAll("[\\s\\p{Punct}]", "");
    }

    /** The words with which the object names its state. */
    static List<String> states(Tree item) {
        Tree status = item.at("status");
        return Stream.of(status, status.at("phase"), status.at("state"), status.at("status"))
                .filter(part -> part.value() instanceof String)
                .map(StatusFields::word)
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /**
     * What these fields show; empty if they say nothing.
     *
     * @param declared the status fields in the CRD. Go leaves out those that are false or 0.
     */
    static Optional<Readiness> judge(Tree item, Tree declared) {
        Optional<Readiness> state =
                states(item).stream().map(StatusFields::ofWord).reduce(Readiness::and);
        if (state.equals(Optional.of(Readiness.UNREADY))
                || hasError(item)
                || lacksReplicas(item, declared)) {
            return Optional.of(Readiness.UNREADY);
        }
        if (item.has("status", "ready")) {
            return Optional.of(ofReadyField(item));
        }
        return declared.has("ready") ? Optional.of(Readiness.UNREADY) : state;
    }

    private static Readiness ofWord(String word) {
        if (word.isEmpty() || UNFINISHED.contains(word)) {
            return Readiness.UNREADY;
        }
        return FINISHED.contains(word) ? Readiness.READY : Readiness.UNCLEAR;
    }

    private static Readiness ofReadyField(Tree item) {
        Tree ready = item.at("status", "ready");
        if (ready.text().matches("\\d+")) {
            return Readiness.of(ready.number() >= ReadyCheck.wanted(item));
        }
        return ready.text().matches("\\d+/\\d+")
                ? Readiness.of(ready.text().matches("(\\d+)/\\1"))
                : ofWord(word(ready));
    }

    private static boolean hasError(Tree item) {
        return Stream.of("error", "errorMessage")
                .map(key -> word(item.at("status", key)))
                .anyMatch(word -> !word.isEmpty() && !NO_ERROR.contains(word));
    }

    private static boolean lacksReplicas(Tree item, Tree declared) {
        Tree status = item.at("status");
        long wanted = item.number(item.has("spec", "replicas") ? "spec" : "status", "replicas");
        // A Java class may have both counts, and send 0 for the one that it never sets.
        List<String> counts =
                Stream.of("readyReplicas", "availableReplicas")
                        .filter(key ->
                                status.has(key) || (declared.has(key) && status.has("replicas")))
                        .toList();
        return !counts.isEmpty() && counts.stream().allMatch(key -> status.number(key) < wanted);
    }
}
