package io.jarnetes.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Says in one line what an object is waiting for. */
final class StatusText {

    private StatusText() {}

    static String of(Tree item) {
        if (!item.has()) {
            return "it doesn't exist";
        }
        List<String> parts = new ArrayList<>();
        if (item.has("metadata", "deletionTimestamp")) {
            String finalizers = item.text("metadata", "finalizers");
            parts.add(
                    "it is being deleted"
                            + (finalizers.isEmpty()
                                    ? ""
                                    : ", and has the finalizers " + finalizers));
        }
        Tree status = item.at("status");
        long generation = ReadyCheck.generation(item);
        if (ReadyCheck.isOutdated(item, generation)) {
            parts.add("no controller has reported on generation " + generation);
        }
        if (item.group().equals("apps") && item.has("spec", "replicas")) {
            parts.add(
                    status.number("readyReplicas")
                            + " of "
                            + item.number("spec", "replicas")
                            + " replicas are ready");
        }
        List<String> details =
                item.groupKind().equals("Pod")
                        ? pod(status)
                        : conditions(status.list("conditions").stream());
        parts.addAll(details);
        if (details.isEmpty() && (parts.isEmpty() || !status.map().isEmpty())) {
            parts.add(
                    status.map().isEmpty() ? "it has no status" : "its status is " + status.text());
        }
        return String.join("; ", parts);
    }

    /** A further line about an object that should be gone; empty if it is being deleted. */
    static String missingDeletion(Tree item) {
        List<String> owners =
                item.list("metadata", "ownerReferences").stream()
                        .map(owner -> owner.text("kind") + " " + owner.text("name"))
                        .toList();
        return ReadyCheck.isAlive(item)
                ? "\n  Nobody has asked to delete it. Its owners: "
                        + (owners.isEmpty() ? "none" : String.join(", ", owners))
                : "";
    }

    /** Leaves out all free text, which may quote a Secret. */
    static String withoutMessages(Tree item) {
        List<String> conditions =
                item.list("status", "conditions").stream()
                        .map(each ->
                                "%s=%s [%s]"
                                        .formatted(
                                                each.text("type"),
                                                each.text("status"),
                                                each.text("reason").matches("[A-Za-z]*")
                                                        ? each.text("reason")
                                                        : ""))
                        .toList();
        return conditions.isEmpty() ? "it has no conditions" : String.join("; ", conditions);
    }

    /** The containers' states say more than the conditions, which only repeat their names. */
    private static List<String> pod(Tree status) {
        List<String> parts = new ArrayList<>();
        for (String field : List.of("initContainerStatuses", "containerStatuses")) {
            for (Tree container : status.list(field)) {
                String name = "container " + container.text("name");
                Tree waiting = container.at("state", "waiting");
                Tree ended = container.at(waiting.has() ? "lastState" : "state", "terminated");
                if (waiting.has()) {
                    parts.add(name + " is waiting " + reason(waiting));
                }
                if (ended.number("exitCode") != 0) {
                    parts.add(
                            name + " exited with " + ended.text("exitCode") + " " + reason(ended));
                }
            }
        }
        return parts.isEmpty()
                ? conditions(
                        status.list("conditions").stream()
                                .filter(each ->
                                        !each.text("status").equals("True")
                                                || each.text("type").equals("Ready")))
                : parts;
    }

    private static List<String> conditions(Stream<Tree> conditions) {
        return conditions
                .map(each -> each.text("type") + "=" + each.text("status") + " " + reason(each))
                .toList();
    }

    private static List<String> reason(Tree state) {
        return Stream.of(state.text("reason"), state.text("message"))
                .filter(text -> !text.isEmpty())
                .toList();
    }
}
