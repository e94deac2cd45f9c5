package io.jarnetes.cluster.members;

import static java.util.Objects.requireNonNull;

import io.jarnetes.base.Failure;
import io.jarnetes.cluster.advice.Cures;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.directory.MemberFolders;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.Prompt;
import io.jarnetes.cluster.directory.Swap;
import io.jarnetes.cluster.state.MemberList;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.etcd.storage.membership.Member;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps members from starting on data that doesn't form one cluster. Each would be healthy by
 * itself, and the API server would spread its requests over all of them. IDs aren't enough to tell:
 * they follow from the peer URLs and the token, so clusters on the same ports have the same ones.
 */
public final class OneCluster {

    private final Path dir;
    private final Policy policy;
    private final Supplier<List<CommandLines.Member>> members;

    public OneCluster(Path dir, Policy policy, Supplier<List<CommandLines.Member>> members) {
        this.dir = dir;
        this.policy = policy;
        this.members = members;
    }

    /** Whether any member has data, or gets it when a restore is finished. */
    public static boolean hasData(Path dir) {
        return new Swap(dir).isPending()
                || !DataDirectory.movedFolders(dir).isEmpty()
                || MemberFolders.in(dir).stream().anyMatch(MemberData::exists);
    }

    /**
     * Checks all members while none runs.
     *
     * @return the data that could be read, except that of members which the others have removed
     * @throws UserException if they don't form one cluster
     */
    public synchronized List<MemberData> checkAll() {
        List<MemberData> all = read();
        requireAgreement(all);
        checkMissing(all);
        all.stream().filter(MemberData::justRestored).forEach(this::checkUrls);
        all.forEach(this::checkName);
        checkLagging(all);
        return all;
    }

    /** Whether {@link #checkAll} would pass. */
    public boolean holds() {
        try {
            var _ = checkAll();
            return true;
        } catch (UserException e) {
            return false;
        }
    }

    private List<MemberData> read() {
        List<MemberData> all =
                members.get().stream()
                        .filter(member -> MemberData.exists(member.folder()))
                        .flatMap(member ->
                                MemberData.read(member.name(), member.folder())
                                        .filter(data -> !data.hasForeignWal(member.folder()))
                                        .stream())
                        .toList();
        return all.stream()
                .filter(data -> all.stream().noneMatch(other -> hasRemoved(other, data)))
                .toList();
    }

    private static boolean hasRemoved(MemberData one, MemberData other) {
        return one.clusterId() == other.clusterId()
                && one.memberId() != other.memberId()
                && one.list().removed().contains(other.memberId());
    }

    private void requireAgreement(List<MemberData> all) {
        for (int i = 0; i < all.size(); i++) {
            for (MemberData other : all.subList(i + 1, all.size())) {
                compare(all.get(i), other);
            }
        }
    }

    /** A majority can replace members that have lost their data. Anything else needs a restore. */
    private void checkMissing(List<MemberData> all) {
        List<String> missing =
                members.get().stream()
                        .filter(member -> !MemberData.exists(member.folder()))
                        .map(CommandLines.Member::name)
                        .toList();
        if (missing.isEmpty()) {
            return;
        }
        MemberList list = MemberData.newestList(all);
        long left = list.voters().stream().filter(voter -> !missing.contains(voter.name())).count();
        boolean replaceable =
                MemberList.isQuorum(left, list.voters().size())
                        && all.stream().noneMatch(MemberData::justRestored);
        // Without a readable member list, the empty members would start a second cluster beside the
        // data of a damaged or removed member.
        Optional<String> other =
                list.isEmpty()
                        ? Stream.concat(
                                        members.get().stream().map(CommandLines.Member::folder),
                                        MemberFolders.in(dir).stream())
                                .filter(MemberData::hasFiles)
                                .filter(folder ->
                                        MemberData.read(folder)
                                                .filter(data -> data.revision() == 0)
                                                .isEmpty())
                                .map(folder -> String.valueOf(folder.getFileName()))
                                .findFirst()
                        : all.stream()
                                .filter(data -> data.revision() > 0)
                                .map(MemberData::name)
                                .findFirst();
        if (other.isPresent() && !replaceable) {
            throw refusal(
                    missing.contains(other.get())
                            ? other.get() + " has its database member/snap/db, but no WAL"
                            : "%s has data, but none is in %s"
                                    .formatted(other.get(), String.join(" and ", missing)));
        }
    }

    private void compare(MemberData one, MemberData other) {
        String both = one.name() + " and " + other.name();
        if (one.clusterId() != other.clusterId()) {
            throw refusal(both + " have different cluster IDs");
        }
        if (one.memberId() == other.memberId()) {
            throw refusal(
                    both
                            + " have the same member ID, as after a restore or a copy of each by itself");
        }
        if (!one.sharesHistoryWith(other)) {
            throw refusal(
                    both
                            + " have the data of different clusters, or weren't restored from the same snapshot");
        }
    }

    /** With swapped folders, two members would listen at each other's peer URLs. */
    private void checkName(MemberData data) {
        Member owner = data.list().withId(data.memberId()).orElse(null);
        if (owner == null || owner.name().equals(data.name())) {
            return;
        }
        for (CommandLines.Member other : members.get()) {
            if (other.name().equals(owner.name()) && owner.peerUrls().contains(other.peerUrl())) {
                throw refusal(
                        "the folder of %s has the data of %s".formatted(data.name(), other.name()));
            }
        }
    }

    /** A single member needs no peer URL, so etcdutl's default one will do. */
    private void checkUrls(MemberData data) {
        List<CommandLines.Member> ours = members.get();
        if (ours.size() == 1 && data.list().members().size() == 1) {
            return;
        }
        List<String> own =
                data.list().withId(data.memberId()).map(Member::peerUrls).orElse(List.of());
        boolean found =
                ours.stream()
                        .anyMatch(each ->
                                each.name().equals(data.name()) && own.contains(each.peerUrl()));
        if (!found || data.list().members().size() != ours.size()) {
            String urls =
                    ours.stream()
                            .map(CommandLines.Member::peerUrl)
                            .collect(Collectors.joining(","));
            throw refusal(data.name() + " was restored with other peer URLs than " + urls);
        }
    }

    /**
     * A majority has every committed entry in its WALs. One that lacks some could elect a leader
     * that overwrites them.
     */
    private void checkLagging(List<MemberData> all) {
        MemberList list = MemberData.newestList(all);
        List<Long> voters = list.voters().stream().map(Member::id).toList();
        List<MemberData> behind =
                all.stream()
                        .filter(data -> data.list().index() < list.index())
                        .filter(data -> voters.contains(data.memberId()))
                        .toList();
        // Reading a WAL is slow, and an ordinary start rarely needs it.
        if (!MemberList.isQuorum(behind.size(), voters.size())) {
            return;
        }
        Map<String, Path> folders = new HashMap<>();
        members.get().forEach(member -> folders.put(member.name(), member.folder()));
        List<String> old =
                behind.stream()
                        .filter(data ->
                                data.endsBefore(
                                        list.index(), requireNonNull(folders.get(data.name()))))
                        .map(MemberData::name)
                        .toList();
        if (MemberList.isQuorum(old.size(), voters.size())) {
            throw refusal(String.join(" and ", old) + " lack committed writes, as old copies do");
        }
    }

    UserException refusal(String why) {
        Prompt prompt = Prompt.of(dir);
        String cure =
                "`%s` prints the repair that keeps the newest writes; to go back to a snapshot or to the folder of a stopped member, `%s` restores all members together"
                        .formatted(prompt.jarnetes("status"), prompt.line(Cures.restore("FILE")));
        String cause = "etcd's members don't form one cluster: " + why;
        return new UserException(new Failure(Failure.Kind.SPLIT, "", cause, policy.cure(cure)));
    }
}
