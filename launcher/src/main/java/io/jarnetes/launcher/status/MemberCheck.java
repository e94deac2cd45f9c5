package io.jarnetes.launcher.status;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.launcher.ComponentStatus;
import io.jarnetes.launcher.ComponentStatus.State;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.advice.Cures;
import io.jarnetes.launcher.advice.Finding;
import io.jarnetes.launcher.directory.MemberData;
import io.jarnetes.launcher.directory.MemberFile;
import io.jarnetes.launcher.directory.MemberList;
import io.jarnetes.launcher.observe.MemberAgreement;
import io.jarnetes.launcher.observe.MemberAnswers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Finds members of etcd that don't work, and decides whether the others have a quorum. */
final class MemberCheck {

    private static final String NO_QUORUM = "etcd has no quorum, so nothing can be written";

    private final Evidence seen;
    private final Findings found;
    private final ComponentCheck components;
    private final Cures cures;
    private final List<MemberAnswers> members = new ArrayList<>();
    private final ListedMembers list;

    MemberCheck(Evidence seen, Findings found, ComponentCheck components) {
        this.seen = seen;
        this.found = found;
        this.components = components;
        this.cures = seen.cures();
        for (MemberAnswers member : seen.survey().members()) {
            if (seen.status(member.name()).state() != State.REMOVED) {
                members.add(member);
            }
        }
        this.list = ListedMembers.newest(members);
    }

    /** Returns whether every request to etcd can expect an answer. */
    boolean run(boolean membersData) {
        List<MemberAnswers> lost = new ArrayList<>();
        int voters = 0;
        int working = 0;
        int withData = 0;
        boolean hangs = false;
        boolean hasLeader =
                members.stream()
                        .map(MemberAnswers::row)
                        .anyMatch(row -> row.healthy() || row.leader().equals("yes"));
        for (MemberAnswers member : members) {
            String fault = seen.fault(member.name());
            boolean isolated =
                    fault.contains("paused") || (fault.contains("cut off") && members.size() > 1);
            boolean hasData = found.explains(member.name()) || !hasLostData(member);
            if (!hasData) {
                lost.add(member);
            }
            if (!seen.survey().lines().isLearner(member.name())) {
                voters++;
                withData += hasData ? 1 : 0;
                // A member that only fails its clients still votes, and then there is a leader.
                boolean disconnected = !hasLeader && found.isMisconfigured(member.name());
                working += seen.runs(member.name()) && !isolated && !disconnected ? 1 : 0;
                hangs |= isolated;
            }
        }
        // Members that `up` doesn't run may make up the quorum.
        boolean quorum =
                MemberList.isQuorum(working, voters)
                        || (hasLeader && list.entries().size() > members.size());
        if (!lost.isEmpty() && !MemberList.isQuorum(withData, voters)) {
            found.add(new MemberRepairs(seen, list).restore(lost), true);
            members.forEach(member -> found.explain(member.name()));
            return false;
        }
        checkStopped(lost, quorum, quorum ? effectWithMajority(hasLeader, hangs) : NO_QUORUM);
        checkUnstarted(voters, hasLeader);
        if (found.isEmpty()) {
            checkAgreement(membersData);
        }
        checkListEntries();
        return quorum && hasLeader && !hangs;
    }

    private boolean hasLostData(MemberAnswers member) {
        ComponentStatus status = seen.status(member.name());
        if (status.state() == State.RUNNING || !seen.fault(member.name()).matches("|killed")) {
            return false;
        }
        return status.state() == State.STOPPED
                ? !MemberData.exists(member.member().folder())
                : MemberRepairs.isAboutData(status.lastReason());
    }

    /** A majority that runs may still be electing, or be unable to connect. */
    private static String effectWithMajority(boolean hasLeader, boolean hangs) {
        if (!hasLeader) {
            return "etcd has no leader at the moment, so nothing can be written";
        }
        return hangs
                ? "etcd has its quorum, but some requests of the API server time out"
                : "etcd has its quorum, but tolerates one failure fewer";
    }

    private void checkStopped(List<MemberAnswers> lost, boolean quorum, String effect) {
        for (MemberAnswers member : members) {
            if (!lost.contains(member)) {
                components.onPurpose(member.name(), effect, !quorum);
                components.crashed(member.name(), effect, !quorum);
            }
        }
        // Replacements come last, because they need the quorum that the repairs above restore.
        for (MemberAnswers member : lost) {
            found.explain(member.name());
            found.add(new MemberRepairs(seen, list).replace(member, effect), !quorum);
        }
    }

    /** Reads the record of {@code up}: without a quorum, a restarted member serves no clients. */
    private void checkUnstarted(int voters, boolean hasLeader) {
        for (MemberFile.Advice advice : MemberFile.unstarted(cures.dir())) {
            boolean blocks =
                    !hasLeader
                            && !MemberList.isQuorum(
                                    voters, voters + MemberFile.unstartedVoters(cures.dir()));
            String effect =
                    advice.learner()
                            ? "the learner has no copy of the data yet"
                            : "etcd counts it as a failed member";
            found.add(
                    new Finding(
                            "member-unstarted",
                            advice.cause(),
                            List.of(blocks ? NO_QUORUM : effect),
                            advice.commands()),
                    blocks);
        }
    }

    private void checkAgreement(boolean membersData) {
        for (MemberAnswers member : members) {
            if (membersData
                    ? MemberAgreement.hasLostItsFolder(member)
                    : member.answers() && !MemberData.exists(member.member().folder())) {
                reportSplit(new MemberRepairs(seen, list).rescue(member));
                return;
            }
        }
        Optional<String> conflict =
                membersData ? MemberAgreement.conflict(members) : Optional.empty();
        if (conflict.isPresent()) {
            reportSplit(new MemberRepairs(seen, list).disagreement(conflict.get()));
        }
    }

    private void reportSplit(Finding finding) {
        seen.table().split();
        members.forEach(member -> found.explain(member.name()));
        found.add(finding);
    }

    private void checkListEntries() {
        for (MemberAnswers member : members) {
            JsonNode entry = list.entry(member);
            if (Trees.flag(entry, "isLearner") && member.answers()) {
                String promote =
                        cures.etcdctl(
                                "member", "promote", Long.toHexString(ListedMembers.id(entry)));
                seen.table()
                        .remark(
                                "%s is a learner, and has no vote until `%s`"
                                        .formatted(member.name(), promote));
            }
            String own = member.member().peerUrl();
            List<String> urls = Trees.texts(entry, "peerURLs");
            // A single member needs no peer URL.
            if (list.entries().size() > 1
                    && !urls.isEmpty()
                    && !urls.contains(own)
                    && !urls.contains(own.replace(UpOptions.LOOPBACK, "localhost"))) {
                found.add(
                        new Finding(
                                "member-url",
                                "etcd has the peer URL %s for %s, which listens at %s"
                                        .formatted(urls.getFirst(), member.name(), own),
                                List.of("the other members can't connect to it"),
                                List.of(cures.updateMember(ListedMembers.id(entry), own))));
            }
        }
    }
}

