package io.jarnetes.status;

import io.jarnetes.cluster.advice.Finding;
import io.jarnetes.cluster.observe.Health;
import io.jarnetes.cluster.observe.ObservedMember;
import io.jarnetes.cluster.observe.UpstreamTexts.Alarm;
import io.jarnetes.cluster.state.MemberList;
import io.jarnetes.cluster.text.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds out why an etcd that runs refuses the API server: its authentication, or an alarm. */
record EtcdRefusals(Evidence seen, Findings found) {

    void run() {
        if (!checkAuthentication()) {
            asked().ifPresent(this::checkAlarms);
        }
    }

    /** Returns whether it refuses the API server. */
    boolean checkAuthentication() {
        Optional<String> refusal = asked().flatMap(seen.etcd()::denial);
        refusal.ifPresent(text -> reportDenial(asked().orElseThrow(), text));
        return refusal.isPresent();
    }

    private Optional<String> asked() {
        return seen.voters().stream()
                .filter(member -> seen.answers(member) && seen.fault(member).isEmpty())
                .findFirst();
    }

    private void checkAlarms(String member) {
        List<Alarm> alarms = seen.etcd().alarms(member);
        if (alarms.isEmpty()) {
            return;
        }
        Optional<Alarm> corrupt =
                alarms.stream().filter(alarm -> alarm.kind() == Health.CORRUPT).findFirst();
        found.add(
                corrupt.map(this::corrupt)
                        .orElseGet(() ->
                                new FullEtcd(seen, raiser(alarms.getFirst()).orElse(member))
                                        .finding()),
                true);
        seen.members().stream().filter(seen::answers).forEach(found::explain);
    }

    private void reportDenial(String member, String refusal) {
        List<String> effects =
                new ArrayList<>(List.of("the API server can't read or write objects"));
        List<Command> commands = new ArrayList<>();
        ObservedMember.User user = seen.etcd().apiServerUser(member).orElse(null);
        if (user == null) {
            effects.add(
                    "no role can help, because the API server logs in only with a certificate, and this etcd asks for none. Users and roles are kept while authentication is off");
            commands.add(Command.etcdctl("auth", "disable"));
        } else {
            effects.add(
                    "the commands give it the role root, because no other role may compact etcd's history");
            if (!user.exists()) {
                commands.add(Command.etcdctl("user", "add", user.name(), "--no-password"));
            }
            commands.add(Command.etcdctl("user", "grant-role", user.name(), "root"));
        }
        found.add(
                Kind.ETCD_AUTH.of(
                        "etcd's authentication is enabled, and refuses the API server: " + refusal,
                        effects,
                        commands),
                true);
    }

    /** The member is stopped first, so the others must have the quorum. */
    private boolean canReplace(String member) {
        List<String> voters = seen.voters();
        return !voters.contains(member) || MemberList.isQuorum(voters.size() - 1L, voters.size());
    }

    private Finding corrupt(Alarm alarm) {
        Optional<String> named = raiser(alarm);
        List<String> effects = new ArrayList<>(List.of("etcd refuses all writes"));
        List<Command> commands = new ArrayList<>();
        if (named.isPresent() && canReplace(named.get())) {
            commands.addAll(new MemberRepairs(seen).replacement(named.get()));
        } else {
            effects.add("if the alarm returns, only a snapshot can bring back the right data");
        }
        commands.add(Command.etcdctl("alarm", "disarm"));
        return Kind.ETCD_CORRUPT.of(
                "etcd has the alarm CORRUPT"
                        + named.map(member -> " for the data of " + member).orElse(""),
                effects,
                commands);
    }

    private Optional<String> raiser(Alarm alarm) {
        return seen.members().stream()
                .filter(member -> seen.answers(member) && hasId(member, alarm.member()))
                .findFirst();
    }

    private boolean hasId(String member, long id) {
        return seen.listed(member).filter(entry -> entry.id() == id).isPresent();
    }
}
