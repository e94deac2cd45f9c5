package io.jarnetes.console.raft;

import io.jarnetes.base.probe.ProbeEvent;
import java.util.Locale;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Raft's events as the page gets them. */
final class EventJson {
    private EventJson() {}

    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The others are shown only as steps of a write's way. */
    static boolean isShown(ProbeEvent event) {
        return switch (event) {
            case ProbeEvent.Proposed _,
                    ProbeEvent.Delivered _,
                    ProbeEvent.Stored _,
                    ProbeEvent.Responded _,
                    ProbeEvent.Notified _ ->
                    false;
            default -> true;
        };
    }

    /** Heartbeats and reads would fill a replay. */
    static boolean isRoutine(ProbeEvent event) {
        return event instanceof ProbeEvent.Message message
                && (message.type().startsWith("MsgHeartbeat")
                        || message.type().startsWith("MsgReadIndex"));
    }

    /** Who reports an event that {@link #isShown}. */
    static String member(ProbeEvent event) {
        return switch (event) {
            case ProbeEvent.RoleChanged e -> e.member();
            case ProbeEvent.Voted e -> e.member();
            case ProbeEvent.Message e -> e.member();
            case ProbeEvent.Appended e -> e.member();
            case ProbeEvent.Committed e -> e.member();
            case ProbeEvent.Applied e -> e.member();
            case ProbeEvent.Fault e -> e.member();
            default -> throw new IllegalArgumentException("not an event of raft: " + event);
        };
    }

    static ObjectNode of(ProbeEvent event, MemberNames names) {
        return switch (event) {
            case ProbeEvent.RoleChanged e ->
                    begin("role", e.member())
                            .put("role", word(e.role()))
                            .put("term", e.term())
                            .put("leader", names.of(e.leader()));
            case ProbeEvent.Voted e ->
                    begin("vote", e.member())
                            .put("term", e.term())
                            .put("candidate", names.of(e.candidate()));
            case ProbeEvent.Message e -> message(e, names);
            case ProbeEvent.Appended e ->
                    begin("append", e.member())
                            .put("first", e.first())
                            .put("last", e.last())
                            .put("term", e.term());
            case ProbeEvent.Committed e -> begin("commit", e.member()).put("index", e.index());
            case ProbeEvent.Applied e ->
                    begin("apply", e.member())
                            .put("index", e.index())
                            .put("revision", e.revision() == 0 ? null : Long.valueOf(e.revision()));
            case ProbeEvent.Fault e -> begin("fault", e.member()).put("action", e.action().word());
            default -> throw new IllegalArgumentException("not an event of raft: " + event);
        };
    }

    private static ObjectNode message(ProbeEvent.Message e, MemberNames names) {
        return begin(e.sent() ? "message" : "receive", e.member())
                .put(e.sent() ? "to" : "from", names.of(e.peer()))
                .put("message", e.type())
                .put("term", e.term())
                .put("index", e.index())
                .put("entries", e.entries())
                .put("reject", e.reject())
                .put("routine", isRoutine(e));
    }

    private static ObjectNode begin(String type, String member) {
        return JsonNodeFactory.instance.objectNode().put("type", type).put("member", member);
    }
}
