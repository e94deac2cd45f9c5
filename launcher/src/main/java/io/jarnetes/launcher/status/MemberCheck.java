package io.jarnetes.launcher.status;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.launcher.ComponentStatus;
import io.jarnetes.launcher.ComponentStatus.State;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.cluster.MemberAnswers;
import io.jarnetes.launcher.directory.MemberData;
import io.jarnetes.launcher.directory.MemberFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Compares etcd's own list of members with those that work, and finds out what the quorum lacks.
 */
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
        boolean led = false;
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
                working += seen.runs(member.name()) && !isolated ? 1 : 0;
                hangs |= isolated;
            }
            led |= member.row().healthy() || member.row().leader().equals("yes");
        }
        // Members that `up` doesn't run may make up the quorum.
        boolean quorum = 2 * working > voters || (led && list.entries().size() > members.size());
        if (!lost.isEmpty() && 2 * withData <= voters) {
            found.add(new MemberRepairs(seen, list).restore(lost), true);
            members.forEach(member -> found.explain(member.name()));
            return false;
        }
        absent(lost, quorum, hangs);
        unstarted(led);
        if (found.isEmpty()) {
            agreement(membersData);
        }
        listed();
        return quorum && led && !hangs;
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

    private void absent(List<MemberAnswers> lost, boolean quorum, boolean hangs) {
        String effect =
                !quorum
                        ? NO_QUORUM
                        : hangs
                                ? "etcd has its quorum, but some requests of the API server time out"
                                : "etcd has its quorum, but can bear one failure less";
        for (MemberAnswers member : members) {
            if (!lost.contains(member)) {
                components.onPurpose(member.name(), effect, !quorum);
                components.crashed(member.name(), effect, !quorum);
            }
        }
        // These come last, because a change of members needs the quorum.
        for (MemberAnswers member : lost) {
            found.explain(member.name());
            found.add(new MemberRepairs(seen, list).replace(member, effect), !quorum);
        }
    }

    /** Without a quorum, a restarted member serves no clients, so only its data can tell. */
    private void unstarted(boolean led) {
        List<MemberFile.Advice> added = MemberFile.unstarted(cures.dir());
        long voters =
                members.stream()
                        .filter(each -> !seen.survey().lines().isLearner(each.name()))
                        .count();
        boolean blocks = !led && added.size() >= voters;
        for (MemberFile.Advice advice : added) {
            found.add(
                    new Finding(
                            "member-unstarted",
                            advice.cause(),
                            List.of(
                                    blocks
                                            ? NO_QUORUM
                                            : "it has no copy of the data, and unless it is a learner, it counts as a failed member"),
                            advice.commands()),
                    blocks);
        }
    }

    private void agreement(boolean membersData) {
        for (MemberAnswers member : members) {
            if (membersData
                    ? MemberAgreement.hasLostItsFolder(member)
                    : member.answers() && !MemberData.exists(member.member().folder())) {
                split(new MemberRepairs(seen, list).rescue(member));
                return;
            }
        }
        Optional<String> conflict =
                membersData ? MemberAgreement.conflict(members) : Optional.empty();
        if (conflict.isPresent()) {
            split(new MemberRepairs(seen, list).reunite(conflict.get()));
        }
    }

    private void split(Finding finding) {
        seen.table().split();
        members.forEach(member -> found.explain(member.name()));
        found.add(finding);
    }

    private void listed() {
        for (MemberAnswers member : members) {
            JsonNode entry = list.entry(member);
            if (Trees.flag(entry, "isLearner") && member.answers()) {
                seen.table()
                        .remark(
                                "%s is a learner, and has no vote until `%s`"
                                        .formatted(
                                                member.name(),
                                                cures.etcdctl(
                                                        "member",
                                                        "promote",
                                                        ListedMembers.id(entry))));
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
                                List.of(
                                        cures.etcdctl(
                                                "member",
                                                "update",
                                                ListedMembers.id(entry),
                                                "--peer-urls",
                                                own))));
            }
        }
    }
}
