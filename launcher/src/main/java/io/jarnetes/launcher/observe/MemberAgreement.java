package io.jarnetes.launcher.observe;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.launcher.directory.MemberData;
import io.jarnetes.launcher.network.Answer;
import io.jarnetes.launcher.network.ApiProbe;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Checks that running members, each of which may be healthy by itself, are one cluster. */
public final class MemberAgreement {

    private MemberAgreement() {}

    /** Why the members aren't one cluster; empty if they are. Ignores members that don't answer. */
    public static Optional<String> conflict(List<MemberAnswers> members) {
        List<MemberAnswers> answering = new ArrayList<>();
        Set<String> clusters = new HashSet<>();
        Set<String> ids = new HashSet<>();
        long common = Long.MAX_VALUE;
        for (MemberAnswers member : members) {
            if (member.status().ok()) {
                answering.add(member);
                clusters.add(Trees.text(member.status().json(), "header", "cluster_id"));
                ids.add(member.id());
                common = Math.min(common, member.revision());
            }
        }
        if (clusters.size() > 1) {
            return Optional.of("they have different cluster IDs");
        }
        if (ids.size() < answering.size()) {
            return Optional.of("they have the same member ID");
        }
        return answering.size() < 2 || haveSameKeys(answering, common)
                ? Optional.empty()
                : Optional.of("they have different keys at the same revision");
    }

    /** The member that disagrees with the fewest others; then a leader, then the newest. */
    public static MemberAnswers mostTrusted(List<MemberAnswers> members) {
        return Collections.max(
                members,
                Comparator.comparing((MemberAnswers member) -> member.status().ok())
                        .thenComparingLong(member -> -conflicts(member, members))
                        .thenComparing(member -> member.row().leader().equals("yes"))
                        .thenComparingLong(MemberAnswers::revision));
    }

    private static long conflicts(MemberAnswers one, List<MemberAnswers> members) {
        return members.stream()
                .filter(other -> !other.equals(one) && conflict(List.of(one, other)).isPresent())
                .count();
    }

    /** Hashes can be compared only if they begin at the same compaction. */
    private static boolean haveSameKeys(List<MemberAnswers> members, long revision) {
        ObjectNode request = Trees.object().put("revision", revision);
        List<CompletableFuture<Answer>> asked = new ArrayList<>();
        for (MemberAnswers member : members) {
            ApiProbe probe = Objects.requireNonNull(member.probe());
            asked.add(Survey.aside(() -> probe.send("POST", "/v3/maintenance/hashkv", request)));
        }
        Map<JsonNode, JsonNode> hashes = new HashMap<>();
        for (Answer answer : Survey.results(asked)) {
            JsonNode hash = answer.json().path("hash");
            JsonNode other =
                    answer.ok() ? hashes.put(answer.json().path("compact_revision"), hash) : null;
            if (other != null && !other.equals(hash)) {
                return false;
            }
        }
        return true;
    }

    /** Whether a running member's database is no longer the one in its folder. */
    public static boolean hasLostItsFolder(MemberAnswers member) {
        // A member closes its database for a moment to defragment it, and when it stops.
        Path folder = member.member().folder();
        ApiProbe probe = member.probe();
        return probe != null
                && !MemberData.isInUse(folder)
                && probe.ask("/health").ok()
                && !MemberData.isInUse(folder);
    }
}
