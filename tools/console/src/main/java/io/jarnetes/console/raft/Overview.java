package io.jarnetes.console.raft;

import io.jarnetes.base.probe.Consensus;
import io.jarnetes.base.probe.Consensus.Voter;
import io.jarnetes.base.probe.MemberAction;
import io.jarnetes.base.probe.MemberState;
import io.jarnetes.base.probe.MemberState.Run;
import io.jarnetes.base.probe.RaftView;
import io.jarnetes.etcd.access.reader.MemberReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** All members at one moment. What is known from within this process goes before their answers. */
final class Overview {
    static final String MOVE_LEADER = "move-leader";

    /**
     * @param own null for a member in another process
     */
    record Row(Cluster.Member asked, @Nullable MemberState own) {
        String name() {
            return own == null ? asked.name() : own.name();
        }

        @Nullable RaftView raft() {
            return own == null ? null : own.raft();
        }

        MemberReader.@Nullable Status status() {
            return own == null ? asked.status() : null;
        }

        long term() {
            if (raft() instanceof RaftView raft) {
                return raft.term();
            }
            return status() instanceof MemberReader.Status status ? status.term() : 0;
        }

        long leader() {
            if (raft() instanceof RaftView raft) {
                return raft.leader();
            }
            return status() instanceof MemberReader.Status status ? status.leader() : 0;
        }
    }

    private final List<Row> rows = new ArrayList<>();
    private final MemberNames names;

    Overview(List<Cluster.Member> asked, List<MemberState> own) {
        names = new MemberNames(own);
        for (MemberState state : own) {
            Cluster.Member silent =
                    new Cluster.Member(
                            state.id(), state.name(), null, true, false, null, null, false);
            rows.add(
                    new Row(
                            asked.stream()
                                    .filter(one -> one.id() == state.id())
                                    .findFirst()
                                    .orElse(silent),
                            state));
        }
        for (Cluster.Member member : asked) {
            if (own.stream().noneMatch(state -> state.id() == member.id() || member.id() == 0)) {
                rows.add(new Row(member, null));
                names.add(member.id(), member.name());
            }
        }
    }

    List<Row> rows() {
        return rows;
    }

    private Stream<Row> voters() {
        return rows.stream().filter(row -> !row.asked().learner());
    }

    long majority() {
        return voters().count() / 2 + 1;
    }

    /** A member that only the console can't reach may still be reached by the others. */
    private boolean mayTakePart(Row row) {
        MemberState own = row.own();
        return own == null || (own.run() == Run.RUNNING && (!own.cut() || majority() == 1));
    }

    /** The leader of the latest term; a paused or cut member may still believe in an older one. */
    Optional<Row> leader() {
        List<Row> active = rows.stream().filter(this::mayTakePart).toList();
        long term = active.stream().mapToLong(Row::term).max().orElse(0);
        return active.stream()
                .filter(row -> row.term() == term && row.leader() != 0)
                .flatMap(witness ->
                        active.stream().filter(row -> row.asked().id() == witness.leader()))
                .findFirst();
    }

    /** Empty if there are no members, or they refuse to tell. */
    Optional<Consensus> consensus() {
        boolean refused =
                rows.stream().anyMatch(row -> row.asked().refuses())
                        && rows.stream().allMatch(row -> row.own() == null && row.status() == null);
        return rows.isEmpty() || refused
                ? Optional.empty()
                : Optional.of(
                        Consensus.of(voters().map(Overview::voter).toList(), leader().isPresent()));
    }

    private static Voter voter(Row row) {
        if (row.own() instanceof MemberState own) {
            return Voter.of(own.run() == Run.RUNNING, own.cut());
        }
        if (row.status() != null) {
            return Voter.CONNECTED;
        }
        return row.asked().isUnasked() ? Voter.UNASKED : Voter.UNKNOWN;
    }

    boolean isLed() {
        return consensus().orElse(null) == Consensus.LED;
    }

    /** Where to ask for this member to lead; empty if that makes no sense now. */
    Optional<String> handOverAt(Row target) {
        boolean fit =
                isLed() && mayTakePart(target) && target.leader() != 0 && !target.asked().learner();
        return leader().filter(leader -> fit && !leader.equals(target))
                .map(leader -> leader.asked().endpoint());
    }

    static List<MemberAction> actions(MemberState member) {
        List<MemberAction> actions =
                new ArrayList<>(
                        switch (member.run()) {
                            case STOPPED, KILLED -> List.of(MemberAction.START);
                            case STARTING -> List.of(MemberAction.STOP, MemberAction.KILL);
                            case RUNNING ->
                                    List.of(
                                            MemberAction.STOP,
                                            MemberAction.KILL,
                                            MemberAction.PAUSE);
                            case PAUSED ->
                                    List.of(
                                            MemberAction.STOP,
                                            MemberAction.KILL,
                                            MemberAction.UNPAUSE);
                        });
        actions.add(member.cut() ? MemberAction.CONNECT : MemberAction.CUT);
        actions.add(member.delayMillis() > 0 ? MemberAction.UNSLOW : MemberAction.SLOW);
        return actions;
    }

    ObjectNode json(Row row) {
        Cluster.Member asked = row.asked();
        MemberState own = row.own();
        String reached = asked.status() == null ? "unreachable" : "running";
        ObjectNode json =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("name", row.name())
                        .put("id", Long.toHexString(asked.id()))
                        .put("endpoint", asked.endpoint())
                        .put("state", own == null ? reached : EventJson.word(own.run()))
                        .put("cut", own != null && own.cut())
                        .put("delayMillis", own == null ? 0 : own.delayMillis())
                        .put("error", own == null ? asked.error() : null)
                        .put("leader", names.of(row.leader()));
        Stream.of("role", "term", "vote", "lastIndex", "commit", "applied").forEach(json::putNull);
        json.putArray("log");
        if (row.raft() instanceof RaftView raft) {
            describe(raft, json);
        } else if (row.status() instanceof MemberReader.Status status) {
            describe(status, json);
        }
        return asked.learner() ? json.put("role", "learner") : json;
    }

    private void describe(RaftView raft, ObjectNode json) {
        json.put("role", EventJson.word(raft.role()))
                .put("term", raft.term())
                .put("vote", names.of(raft.vote()))
                .put("lastIndex", raft.lastIndex())
                .put("commit", raft.commit())
                .put("applied", raft.applied());
        ArrayNode log = json.putArray("log");
        long index = raft.lastIndex() - raft.lastTerms().size();
        for (long term : raft.lastTerms()) {
            log.addObject().put("index", ++index).put("term", term);
        }
    }

    private static void describe(MemberReader.Status status, ObjectNode json) {
        json.put("term", status.term())
                .put("commit", status.commit())
                .put("applied", status.applied());
        // Without a leader, a client can't tell a follower from a candidate.
        if (status.leader() != 0) {
            json.put("role", status.leader() == status.id() ? "leader" : "follower");
        }
        if (!status.errors().isEmpty()) {
            json.put("error", String.join("; ", status.errors()));
        }
    }
}
