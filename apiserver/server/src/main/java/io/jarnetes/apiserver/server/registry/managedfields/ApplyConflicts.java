package io.jarnetes.apiserver.server.registry.managedfields;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.formats.errors.StatusCause;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Collects the managers whose fields a configuration conflicts with, in upstream's words. */
final class ApplyConflicts {

    private final Map<String, List<String>> pathsByManager = new TreeMap<>();
    private int count;
    private long characters;

    private ApplyConflicts() {}

    /**
     * @param changes by the version of a manager
     * @param free fields that can be taken from other managers without a conflict
     * @throws ApiException 409 if the changes touch any other of their fields
     */
    static void check(
            List<ManagedEntry> others, Function<String, Comparison> changes, FieldSet free) {
        ApplyConflicts conflicts = new ApplyConflicts();
        for (ManagedEntry each : others) {
            FieldSet contested =
                    each.fields().and(changes.apply(each.apiVersion()).written()).minus(free);
            if (!contested.isEmpty()) {
                conflicts.collect(
                        contested,
                        "",
                        conflicts.pathsByManager.computeIfAbsent(
                                describe(each), _ -> new ArrayList<>()));
            }
        }
        if (!conflicts.pathsByManager.isEmpty()) {
            throw conflicts.toException();
        }
    }

    private ApiException toException() {
        List<StatusCause> causes = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        pathsByManager.forEach((manager, paths) -> {
            text.append(text.isEmpty() ? "" : "\n")
                    .append("conflicts with ")
                    .append(manager)
                    .append(':');
            for (String path : paths) {
                causes.add(
                        new StatusCause("FieldManagerConflict", "conflict with " + manager, path));
                text.append("\n- ").append(path);
            }
        });
        String message =
                count == 1
                        ? "Apply failed with 1 conflict: "
                                + causes.getFirst().message()
                                + ": "
                                + causes.getFirst().field()
                        : "Apply failed with " + count + " conflicts: " + text;
        return ApiException.applyConflict(message, causes);
    }

    private static String describe(ManagedEntry entry) {
        String name = GoQuote.of(entry.manager());
        if (!entry.subresource().isEmpty()) {
            name = name + " with subresource " + GoQuote.of(entry.subresource());
        }
        if (entry.isApply()) {
            return name;
        }
        return name + " using " + entry.apiVersion();
    }

    /** Lists only the first conflicts if they are many, because each repeats its whole path. */
    private void collect(FieldSet set, String path, List<String> paths) {
        // Upstream lists the members of a set before it descends into its children.
        set.children()
                .forEach((element, child) -> {
                    if (child.member()) {
                        count++;
                        if (characters <= FieldErrors.MAX_CHARACTERS) {
                            paths.add(path + PathElements.text(element));
                            characters += paths.getLast().length();
                        }
                    }
                });
        set.children()
                .forEach((element, child) ->
                        collect(
                                child,
                                characters <= FieldErrors.MAX_CHARACTERS
                                        ? path + PathElements.text(element)
                                        : "",
                                paths));
    }
}
