package io.jarnetes.launcher.snapshot;

import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.launcher.directory.DataDirectory;
import io.jarnetes.launcher.directory.MemberData;
import io.jarnetes.launcher.directory.Swap;
import io.jarnetes.launcher.text.ShellSyntax;
import io.jarnetes.launcher.text.UserException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Keeps members from starting on data that doesn't form one cluster. Each would be healthy by
 * itself, and the API server would spread its requests over all of them. IDs aren't enough to tell:
 * they follow from the peer URLs and the token, so clusters on the same ports have the same ones.
 */
public final class OneCluster {

    private final Path dir;
    private final List<String> peerUrls;
    private final List<String> names;

    /** What each member had when it was last known to belong. */
    private final Map<String, MemberData> known = new HashMap<>();

    /** Those that were allowed to start without data. */
    private final List<String> empty = new ArrayList<>();

    /**
     * @param peerUrls where each member listens for the others
     */
    public OneCluster(Path dir, List<String> peerUrls) {
        this.dir = dir;
        this.peerUrls = peerUrls;
        this.names = names(peerUrls.size());
    }

    public static List<String> names(int members) {
        return IntStream.rangeClosed(1, members).mapToObj(member -> "etcd-" + member).toList();
    }

    /** Whether any member has data, or gets it when a restore is finished. */
    public static boolean hasData(Path dir, int members) {
        return new Swap(dir).isPending()
                || names(members).stream().map(dir::resolve).anyMatch(MemberData::exists);
    }

    /** Says that the members don't belong together, why, and how to restore them. */
    public static String message(Path dir, String why) {
        String command =
                "jarnetes snapshot restore FILE "
                        + ShellSyntax.current().line(DataDirectory.naming(dir));
        return "etcd's members don't form one cluster: %s; `%s` restores all of them together, from a snapshot or from the folder of a stopped member"
                .formatted(why, command.strip());
    }

    /**
     * Checks all members while none runs.
     *
     * @throws UserException if they don't form one cluster
     */
    public synchronized void checkAll() {
        List<MemberData> all = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (String name : names) {
            if (MemberData.exists(dir.resolve(name))) {
                MemberData.read(dir.resolve(name)).ifPresent(all::add);
            } else {
                missing.add(name);
            }
        }
        for (int i = 0; i < all.size(); i++) {
            for (MemberData other : all.subList(i + 1, all.size())) {
                compare(all.get(i), other);
            }
        }
        // An empty member can catch up only from a majority whose log begins at the very start.
        boolean hasKeys = all.stream().anyMatch(member -> member.revision() > 0);
        boolean catchUp =
                2 * missing.size() < names.size() && all.stream().noneMatch(MemberData::restored);
        if (hasKeys && !missing.isEmpty() && !catchUp) {
            throw refusal(
                    "%s has data, but none is in %s"
                            .formatted(all.getFirst().name(), String.join(" and ", missing)));
        }
        all.stream().filter(MemberData::justRestored).forEach(this::checkUrls);
        empty.clear();
        empty.addAll(missing);
        known.clear();
        all.forEach(member -> known.put(member.name(), member));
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

    /** A single member needs no peer URL, so etcdutl's default one will do. */
    private void checkUrls(MemberData data) {
        if (names.size() == 1 && data.members().size() == 1) {
            return;
        }
        String own = peerUrls.get(names.indexOf(data.name()));
        boolean found =
                data.members().stream()
                        .filter(member -> member.id() == data.memberId())
                        .map(Member::peerUrls)
                        .anyMatch(urls -> urls.contains(own));
        if (!found || data.members().size() != names.size()) {
            throw refusal(
                    "%s was restored with other peer URLs than %s"
                            .formatted(data.name(), String.join(",", peerUrls)));
        }
    }

    /** Notes the data of a member that has ended, if it had none at its start. */
    public synchronized void ended(String name) {
        if (empty.contains(name) && MemberData.exists(dir.resolve(name))) {
            empty.remove(name);
            MemberData.read(dir.resolve(name))
                    .filter(data -> !data.restored())
                    .ifPresent(data -> known.put(name, data));
        }
    }

    /**
     * Checks a member that is to join others that run.
     *
     * @throws UserException if its folder no longer has the data that it had
     */
    public synchronized void checkUnchanged(String name) {
        if (!MemberData.exists(dir.resolve(name)) && !empty.contains(name)) {
            throw refusal(name + " has no data");
        }
        MemberData before = known.get(name);
        Optional<MemberData> now = MemberData.read(dir.resolve(name));
        if (now.isPresent()
                && !(before == null ? !now.get().restored() : continues(before, now.get()))) {
            throw refusal("the data of " + name + " was replaced while other members ran");
        }
    }

    private static boolean continues(MemberData before, MemberData now) {
        // It may have run since it was restored, but it can't have been restored since it ran.
        return now.justRestored()
                ? now.equals(before)
                : now.clusterId() == before.clusterId()
                        && now.memberId() == before.memberId()
                        && (before.justRestored() || now.sharesHistoryWith(before));
    }

    private UserException refusal(String why) {
        return new UserException(message(dir, why));
    }
}
