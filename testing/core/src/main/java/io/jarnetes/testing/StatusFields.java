package io.jarnetes.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the status fields that custom resources commonly have instead of conditions. Only whole
 * values that we know count: Forwarding may be a good final state, but SyncFailed isn't.
 *
 * <ul>
 *   <li>{@code ready} must be true, {@code 3/3} or the like, or a count that reaches {@code
 *       spec.replicas}, which is 1 if it is missing.
 *   <li>If there is a {@code readyReplicas} or {@code availableReplicas}, one of them must reach
 *       {@code spec.replicas}.
 *   <li>{@code error} and {@code errorMessage} must be empty, or a word such as {@code none}.
 *   <li>{@code phase}, {@code state} and {@code status} must be words of the list below.
 * </ul>
 */
final class StatusFields {

    private static final Set<String> READY =
            words(
                    """
                    ready running active available healthy ok success successful succeeded complete
                    completed done deployed synced bound provisioned serving listening true yes
                    """);

    private static final Set<String> NO_ERROR =
            words("none no noerror noerrors false 0 null nil na ok");

    private StatusFields() {}

    private static Set<String> words(String text) {
        return Set.of(text.strip().split("\\s+"));
    }

    /** Makes NoError, NO_ERROR and "no error" equal. */
    private static String word(Tree value) {
        return value.text().toLowerCase(Locale.ROOT).replaceAll("[\\s\\p{Punct}]", "");
    }

    /**
     * Whether at least one field says that the object is ready, and none says anything else.
     *
     * @param declared the status fields in the CRD. Go leaves out those that are false or 0.
     */
    static boolean showReady(Tree item, Tree declared) {
        Tree status = item.at("status");
        List<Boolean> signs = new ArrayList<>();
        Stream.of(status, status.at("phase"), status.at("state"), status.at("status"))
                .filter(part -> part.value() instanceof String text && !text.isBlank())
                .forEach(state -> signs.add(READY.contains(word(state))));
        if (status.has("ready") || declared.has("ready")) {
            signs.add(hasReadyField(item));
        }
        hasReplicas(item, declared).ifPresent(signs::add);
        return signs.contains(true) && !signs.contains(false) && !hasError(item);
    }

    private static boolean hasReadyField(Tree item) {
        Tree ready = item.at("status", "ready");
        if (ready.text().matches("\\d+")) {
            return ready.number() >= ReadyCheck.wanted(item);
        }
        return ready.text().matches("(\\d+)/\\1") || READY.contains(word(ready));
    }

    private static boolean hasError(Tree item) {
        return Stream.of("error", "errorMessage")
                .map(key -> word(item.at("status", key)))
                .anyMatch(word -> !word.isEmpty() && !NO_ERROR.contains(word));
    }

    /** Empty if there are no counts, or if nothing says how many replicas are wanted. */
    private static Optional<Boolean> hasReplicas(Tree item, Tree declared) {
        Tree status = item.at("status");
        long wanted = item.number(item.has("spec", "replicas") ? "spec" : "status", "replicas");
        // A Java class may have both counts, and send 0 for the one that it never sets.
        List<String> counts =
                Stream.of("readyReplicas", "availableReplicas")
                        .filter(key ->
                                status.has(key) || (declared.has(key) && status.has("replicas")))
                        .toList();
        return counts.isEmpty() || (wanted == 0 && !item.has("spec", "replicas"))
                ? Optional.empty()
                : Optional.of(counts.stream().anyMatch(key -> status.number(key) >= wanted));
    }
}
