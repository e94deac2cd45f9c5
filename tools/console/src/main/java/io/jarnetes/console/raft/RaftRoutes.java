package io.jarnetes.console.raft;

import io.jarnetes.base.probe.Consensus;
import io.jarnetes.base.probe.MemberAction;
import io.jarnetes.base.probe.MemberState;
import io.jarnetes.base.probe.Probe;
import io.jarnetes.console.http.Call;
import io.jarnetes.console.http.ConsoleException;
import io.jarnetes.console.http.ConsoleException.Code;
import io.jarnetes.console.http.Feature;
import io.jarnetes.console.http.Routes;
import io.jarnetes.console.store.Commands;
import io.jarnetes.console.store.State;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.reader.MemberReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The members' state, their events, and the buttons. */
public final class RaftRoutes implements Feature {
    private static final int MAX_EVENTS = 500;

    private final @Nullable Cluster cluster;
    private final @Nullable Probe probe;
    private final Recorder recorder;
    private final Commands commands;
    private final boolean readOnly;

    /**
     * @param cluster null for a snapshot file
     * @param probe null unless the members run in this process
     */
    public RaftRoutes(
            @Nullable Cluster cluster,
            @Nullable Probe probe,
            Recorder recorder,
            Commands commands,
            boolean readOnly) {
        this.commands = commands;
        this.cluster = cluster;
        this.probe = probe;
        this.recorder = recorder;
        this.readOnly = readOnly;
    }

    @Override
    public void addTo(Routes routes) {
        routes.get("/api/raft", _ -> state());
        routes.get("/api/raft/events", this::events);
        routes.get("/api/raft/replay", this::replay);
        routes.post("/api/raft/action", call -> Map.of("command", act(call.body())));
    }

    private List<MemberState> own() {
        return probe == null ? List.of() : probe.members();
    }

    private Overview overview() {
        return new Overview(cluster == null ? List.of() : cluster.members(false), own());
    }

    /** This never waits for a member. Empty if their state isn't known. */
    public Optional<Consensus> consensus() {
        return new Overview(cluster == null ? List.of() : cluster.recent(), own()).consensus();
    }

    public List<MemberFault> faults() {
        return MemberFault.of(own());
    }

    private ObjectNode state() {
        Overview overview = overview();
        ObjectNode json =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("now", recorder.millis(System.nanoTime()))
                        .put("leader", overview.leader().map(Overview.Row::name).orElse(null))
                        .put(
                                "status",
                                overview.consensus().map(State::word).orElse(State.UNREADABLE))
                        .put("majority", overview.majority())
                        .put("inProcess", probe != null)
                        .put("unavailable", cluster == null ? "snapshot" : null);
        json.set("mend", probe == null ? json.nullNode() : button(probe, MemberAction.MEND, ""));
        ArrayNode members = json.putArray("members");
        for (Overview.Row row : overview.rows()) {
            ObjectNode member = overview.json(row);
            ArrayNode buttons = member.putArray("actions");
            if (probe != null && row.own() != null) {
                for (MemberAction action : Overview.actions(row.own())) {
                    buttons.add(button(probe, action, row.name()));
                }
            }
            overview.handOverAt(row)
                    .ifPresent(
                            at -> buttons.add(button(Overview.MOVE_LEADER, moveCommand(at, row))));
            members.add(member);
        }
        return json;
    }

    private ObjectNode button(Probe present, MemberAction action, String member) {
        return button(action.word(), present.command(action, member));
    }

    private ObjectNode button(String action, String command) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("action", action)
                .put("command", command)
                .put("enabled", !readOnly);
    }

    private String moveCommand(String leader, Overview.Row target) {
        return commands.moveLeader(leader, target.asked().id());
    }

    private Map<String, Object> events(Call call) {
        boolean heartbeats = call.text("heartbeats").isEmpty() || call.flag("heartbeats");
        long cursor = call.number("after", 0, 0, Long.MAX_VALUE);
        Recorder.Page page = recorder.after(cursor, heartbeats, EventJson::isShown, MAX_EVENTS);
        MemberNames names = new MemberNames(own());
        List<ObjectNode> events =
                page.events().stream().map(each -> json(each, page, names)).toList();
        return Map.of("next", page.next(), "skipped", page.skipped(), "events", events);
    }

    private Map<String, Object> replay(Call call) {
        long start = call.number("start", 1, 1, Long.MAX_VALUE);
        List<MemberState> now = own();
        MemberNames names = new MemberNames(now);
        Recorder.Page page = recorder.forReplay(start);
        List<ObjectNode> steps =
                Replay.steps(now, page.events(), start).stream()
                        .map(step ->
                                json(step.event(), page, names).putPOJO("members", step.members()))
                        .toList();
        return Map.of("steps", steps);
    }

    private ObjectNode json(Recorder.Numbered each, Recorder.Page page, MemberNames names) {
        return EventJson.of(each.event(), names)
                .put("seq", each.seq())
                .put("at", recorder.millis(each.event().nanos()))
                .put("lost", page.undelivered().contains(each.seq()));
    }

    private String act(JsonNode body) {
        String word = body.path("action").stringValue("");
        String member = body.path("member").stringValue("");
        if (word.equals(Overview.MOVE_LEADER)) {
            return moveLeader(member);
        }
        MemberAction action = MemberAction.of(word).orElse(null);
        if (action == null) {
            throw new ConsoleException(Code.BAD_REQUEST, "there is no action \"" + word + "\"");
        }
        if (probe == null) {
            throw new ConsoleException(
                    Code.ABSENT, "only the console of `up` can do this, to its own members");
        }
        try {
            probe.act(action, member);
            return probe.command(action, member);
        } catch (IllegalArgumentException e) {
            throw new ConsoleException(Code.BAD_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    private String moveLeader(String name) {
        Overview overview = overview();
        Overview.Row target =
                overview.rows().stream()
                        .filter(row -> row.name().equals(name))
                        .findFirst()
                        .orElse(null);
        if (cluster == null || target == null) {
            throw new ConsoleException(Code.BAD_REQUEST, "there is no member \"" + name + "\"");
        }
        String leader = overview.handOverAt(target).orElse(null);
        if (leader == null) {
            throw new ConsoleException(
                    Code.CONFLICT,
                    name + " can take over only while it follows a leader that has a quorum");
        }
        try (MemberReader reader = cluster.connect(leader)) {
            reader.moveLeader(target.asked().id());
            return moveCommand(leader, target);
        } catch (ClientException e) {
            throw new ConsoleException(Code.UNAVAILABLE, "the leader hasn't moved: " + e.text());
        }
    }
}
