package io.jarnetes.launcher.cluster;

import io.jarnetes.launcher.directory.MemberData;
import io.jarnetes.launcher.network.ApiProbe;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Checks that running members, each of which may be healthy by itself, are one cluster. */
final class MemberAgreement {

    private record Answer(String name, ApiProbe probe, JsonNode header) {
        long revision() {
            return header.path("revision").asLong(0);
        }
    }

    private final List<Answer> answers = new ArrayList<>();

    /**
     * @param members by name; those that don't answer are left out
     */
    MemberAgreement(Map<String, ApiProbe> members) {
        members.forEach((name, probe) ->
                probe.post("/v3/maintenance/status", Map.of())
                        .ifPresent(status ->
                                answers.add(new Answer(name, probe, status.path("header")))));
    }

    long highestRevision() {
        return answers.stream().mapToLong(Answer::revision).max().orElse(0);
    }

    /** Why they aren't one cluster on this data directory; empty if they are. */
    Optional<String> conflict(Path dir) {
        if (distinct("cluster_id") > 1) {
            return Optional.of("they have different cluster IDs");
        }
        if (distinct("member_id") < answers.size()) {
            return Optional.of("they have the same member ID");
        }
        for (Answer answer : answers) {
            // A member closes its database for a moment to defragment it, and when it stops.
            Path folder = dir.resolve(answer.name());
            if (!MemberData.isInUse(folder)
                    && answer.probe().get("/health").isPresent()
                    && !MemberData.isInUse(folder)) {
                return Optional.of(
                        "the folder of %s was replaced or removed while it ran, and it still serves the old data"
                                .formatted(answer.name()));
            }
        }
        return haveSameKeys()
                ? Optional.empty()
                : Optional.of("they have different keys at the same revision");
    }

    private long distinct(String field) {
        return answers.stream().map(answer -> answer.header().path(field)).distinct().count();
    }

    /** Hashes can be compared only if they begin at the same compaction. */
    private boolean haveSameKeys() {
        if (answers.size() < 2) {
            return true;
        }
        long common = answers.stream().mapToLong(Answer::revision).min().orElse(0);
        List<JsonNode> hashes =
                answers.stream()
                        .flatMap(answer ->
                                answer
                                        .probe()
                                        .post("/v3/maintenance/hashkv", Map.of("revision", common))
                                        .stream())
                        .toList();
        return hashes.stream().map(hash -> hash.path("compact_revision")).distinct().count()
                == hashes.stream()
                        .map(hash -> List.of(hash.path("compact_revision"), hash.path("hash")))
                        .distinct()
                        .count();
    }
}
