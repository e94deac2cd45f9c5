package io.jarnetes.status;

import io.jarnetes.base.Failure;
import io.jarnetes.base.probe.Consensus;
import io.jarnetes.base.probe.Consensus.Voter;
import io.jarnetes.cluster.advice.Cures;
import io.jarnetes.cluster.advice.Finding;
import io.jarnetes.cluster.observe.Conflict;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.state.ComponentStatus;
import io.jarnetes.cluster.state.ComponentStatus.State;
import io.jarnetes.cluster.state.Fault;
import io.jarnetes.cluster.state.MemberAdvice;
import io.jarnetes.cluster.state.MemberList;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.etcd.access.reader.MemberReader.Listed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds members of etcd that don't work, and decides whether the others have a quorum. */
final class MemberCheck {

    private static final String NO_QUORUM = "etcd has no quorum, so nothing can be written";

    private final Evidence seen;
    private final Findings found;
    private final ComponentCheck components;
    private final List<String> members = new ArrayList<>();

    MemberCheck(Evidence seen, Findings found, ComponentCheck components) {
        this.seen = seen;
        this.found = found;
        this.components = components;
        for (String member : seen.members()) {
            if (seen.status(member).state() != State.REMOVED) {
                members.add(member);
            }
        }
    }

    /** Returns whether the API server's requests to etcd can expect an answer. */
    boolean run() {
        List<String> lost = new ArrayList<>();
        List<Voter> states = new ArrayList<>();
        int withData = 0;
        boolean hasLeader =
                members.stream()
                        .map(seen.cluster()::health)
                        .anyMatch(row -> row.healthy() || row.isLeader());
        for (String member : members) {
            Set<Fault> fault = seen.fault(member);
            boolean hasData = found.explains(member) || !hasLostData(member);
            if (!hasData) {
                lost.add(member);
            }
            if (!seen.etcd().learners().contains(member)) {
                withData += hasData ? 1 : 0;
                // A member that only fails its clients still votes, and then there is a leader.
                boolean disconnected = !hasLeader && found.isMisconfigured(member);
                boolean runs = seen.runs(member) && !fault.contains(Fault.PAUSED) && !disconnected;
                states.add(Voter.of(runs, fault.contains(Fault.CUT_OFF)));
            }
        }
        int voters = states.size();
        // Members that `up` doesn't run count too.
        seen.etcd().list().stream()
                .filter(listed -> !listed.learner())
                .skip(voters)
                .forEach(_ -> states.add(Voter.UNKNOWN));
        Consensus consensus = Consensus.of(states, hasLeader);
        if (!lost.isEmpty() && !MemberList.isQuorum(withData, voters)) {
            found.add(new MemberRepairs(seen).restore(lost), true);
            members.forEach(found::explain);
            return false;
        }
        checkStopped(lost, consensus.hasQuorum(), effect(consensus));
        checkUnstarted(voters, hasLeader);
        if (found.isEmpty()) {
            checkAgreement();
        }
        checkListEntries();
        return consensus == Consensus.LED;
    }

    private boolean hasLostData(String member) {
        ComponentStatus status = seen.status(member);
        if (status.state() == State.RUNNING
                || !Set.of(Fault.KILLED).containsAll(seen.fault(member))) {
            return false;
        }
        // The first member to start has all folders checked, so its refusal holds for the others,
        // until the user has put the folders right.
        boolean allWereChecked =
                members.stream().noneMatch(seen::runs)
                        && members.stream().anyMatch(this::wasRefused);
        if (status.state() != State.STOPPED && !(allWereChecked && wasRefused(member))) {
            return seen.failureKind(member).isAboutData();
        }
        return (allWereChecked && !seen.etcd().formsOneCluster())
                || !seen.etcd().hasWal(member)
                || seen.etcd().damage(member).isPresent();
    }

    private boolean wasRefused(String member) {
        return seen.failureKind(member) == Failure.Kind.SPLIT;
    }

    private static String effect(Consensus consensus) {
        return switch (consensus) {
            case LED -> "etcd has its quorum, but tolerates one failure fewer";
            case ELECTING -> "etcd has no leader at the moment, so nothing can be written";
            case NO_QUORUM, AWAY -> NO_QUORUM;
        };
    }

    private void checkStopped(List<String> lost, boolean quorum, String effect) {
        for (String member : members) {
            if (!lost.contains(member)) {
                components.onPurpose(member, effect, !quorum);
                components.crashed(member, effect, !quorum);
            }
        }
        // Replacements come last, because they need the quorum that the repairs above restore.
        for (String member : lost) {
            found.explain(member);
            found.add(new MemberRepairs(seen).replace(member, effect), !quorum);
        }
    }

    /** Reads the record of {@code up}: without a quorum, a restarted member serves no clients. */
    private void checkUnstarted(int voters, boolean hasLeader) {
        List<MemberAdvice> unstarted = seen.etcd().unstarted();
        for (MemberAdvice advice : unstarted) {
            long added = unstarted.stream().filter(each -> !each.learner()).count();
            boolean blocks = !hasLeader && !MemberList.isQuorum(voters, voters + added);
            String effect =
                    advice.learner()
                            ? "the learner has no copy of the data yet"
                            : "etcd counts it as a failed member";
            found.add(
                    Kind.MEMBER_UNSTARTED.of(
                            advice.cause(),
                            List.of(blocks ? NO_QUORUM : effect),
                            advice.commands()),
                    blocks);
        }
    }

    private void checkAgreement() {
        List<String> lost =
                members.stream()
                        .filter(seen::answers)
                        .filter(seen.etcd()::hasLostItsFolder)
                        .toList();
        if (!lost.isEmpty()) {
            reportSplit(new MemberRepairs(seen).rescue(lost));
            return;
        }
        Optional<Conflict> conflict = seen.etcd().conflict(members);
        if (conflict.isPresent()) {
            reportSplit(new MemberRepairs(seen).disagreement(conflict.get()));
        }
    }

    private void reportSplit(Finding finding) {
        seen.table().split();
        members.forEach(found::explain);
        found.add(finding);
    }

    private void checkListEntries() {
        for (String member : members) {
            Listed entry = seen.listed(member).orElse(null);
            if (entry == null) {
                continue;
            }
            if (entry.learner() && seen.answers(member)) {
                Command promote =
                        Command.etcdctl("member", "promote", Long.toHexString(entry.id()));
                seen.table()
                        .remark(
                                "%s is a learner, and has no vote until %s"
                                        .formatted(
                                                member,
                                                seen.prompt()
                                                        .inTurn(seen.asRoot(List.of(promote)))));
            }
            String own = seen.etcd().member(member).peerUrl();
            List<String> urls = entry.peerUrls();
            // A single member needs no peer URL.
            if (seen.etcd().list().size() > 1
                    && !urls.isEmpty()
                    && !urls.contains(own)
                    && !urls.contains(own.replace(ClusterSpec.LOOPBACK, "localhost"))) {
                found.add(
                        Kind.MEMBER_URL.of(
                                "etcd has the peer URL %s for %s, which listens at %s"
                                        .formatted(urls.getFirst(), member, own),
                                List.of("the other members can't connect to it"),
                                List.of(Cures.updateMember(entry.id(), own))));
            }
        }
    }
}
