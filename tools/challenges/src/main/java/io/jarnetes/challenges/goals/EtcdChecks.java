package io.jarnetes.challenges.goals;

import io.jarnetes.challenges.format.Entry;
import io.jarnetes.cluster.observe.Conflict;
import io.jarnetes.cluster.observe.Health;
import io.jarnetes.cluster.observe.UpstreamTexts;
import io.jarnetes.cluster.observe.UpstreamTexts.EtcdError;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.reader.MemberReader;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** The checks of etcd's members, space and keys. */
final class EtcdChecks {

    /** The write that raises NOSPACE is refused, so a full database is a little below its quota. */
    private static final double FULL = 0.9;

    private EtcdChecks() {}

    static Rule writable(Entry entry) {
        entry.keys();
        return cluster ->
                cluster.requireAll(
                        List.of(EtcdChecks::etcdTakesWrites, EtcdChecks::apiTakesWrites));
    }

    private static void etcdTakesWrites(Inspection cluster) {
        EtcdMember current = EtcdMember.requireQuorum(cluster);
        // Ask again: before its linearizable read, the member may not have known of an alarm.
        Health health = current.seen().healthNow();
        Shortfall.NO_WRITES.failUnless(!health.isAlarm());
        if (!health.isHealthy()) {
            throw Shortfall.SILENT.unknown(current.name());
        }
        for (EtcdMember each : EtcdMember.answering(cluster)) {
            long quota = each.seen().quotaBytes();
            Shortfall.NEARLY_FULL.failUnless(
                    quota <= 0 || (double) each.databaseBytes() < FULL * (double) quota,
                    each.name());
        }
        // A dry run only reads etcd. These come last: without room, they would raise NOSPACE.
        requireAccess(current, cluster.observer.etcdPrefix() + "/health", Shortfall.NO_WRITES);
        requireAccess(current, "compact_rev_key", Shortfall.NO_COMPACTION);
    }

    private static void requireAccess(EtcdMember member, String key, Shortfall denied) {
        try {
            member.seen().checkApiServer(key);
        } catch (ClientException e) {
            throw UpstreamTexts.etcdError(e) == EtcdError.DENIED ? denied.found() : e;
        }
    }

    /** A policy that refuses this ConfigMap may be one that the student has to keep. */
    private static void apiTakesWrites(Inspection cluster) {
        ObjectNode trial = Json.of("metadata", Json.of("name", "jarnetes-check"));
        if (RequestChecks.isAdmitted(cluster, Resource.CONFIG_MAPS, "kube-system", trial)
                .isEmpty()) {
            throw Shortfall.NO_WRITES.unknown();
        }
    }

    static Rule members(Entry entry) {
        Bounds bounds = Bounds.parse(entry.keys("equals", "at-least", "at-most"));
        return cluster -> {
            List<MemberReader.Listed> listed =
                    EtcdMember.requireQuorum(cluster).read(MemberReader::members);
            List<EtcdMember> ours = EtcdMember.all(cluster);
            cluster.requireAll(
                    ours.stream().<Rule>map(each -> new RunningCheck(each.name())).toList());
            Shortfall.NOT_VOTING.failUnless(
                    listed.stream().noneMatch(MemberReader.Listed::learner));
            Shortfall.WEAKENED.failUnless(
                    listed.size() <= ours.size()
                            && listed.stream().noneMatch(each -> each.name().isEmpty()));
            Shortfall.DISAGREE.failUnless(areOneCluster(listed, ours));
            Shortfall.MEMBERS.failUnless(bounds.contains(listed.size()), listed.size());
        };
    }

    private static boolean areOneCluster(List<MemberReader.Listed> listed, List<EtcdMember> ours) {
        List<Long> ids = ours.stream().map(each -> each.status().id()).sorted().toList();
        return ids.equals(listed.stream().map(MemberReader.Listed::id).sorted().toList())
                && Conflict.among(ours.stream().map(EtcdMember::seen).toList()).isEmpty();
    }

    static Rule key(Entry entry) {
        entry.keys("name", "equals", "absent");
        String name = entry.get("name").matching("(?s).+", "a key");
        Optional<String> wanted = entry.find("equals").map(Entry::text);
        boolean absent = entry.find("absent").map(Entry::bool).orElse(false);
        if (absent && wanted.isPresent()) {
            throw entry.mistake("key takes either equals or absent");
        }
        return cluster -> {
            Optional<EtcdMember> current = EtcdMember.current(cluster);
            Optional<String> found =
                    current.orElseGet(() -> newest(cluster))
                            .read(etcd -> etcd.value(name, 0))
                            .map(value -> new String(value, StandardCharsets.UTF_8));
            boolean matches = found.isPresent() && (wanted.isEmpty() || wanted.equals(found));
            // Without a quorum, a member may lack a value only because it is behind.
            if (current.isEmpty() && (absent || !matches)) {
                throw Shortfall.NO_QUORUM.unknown();
            }
            if (absent) {
                Shortfall.KEY_EXISTS.failUnless(found.isEmpty(), name);
            } else {
                (found.isEmpty() ? Shortfall.NO_KEY : Shortfall.OTHER_VALUE)
                        .failUnless(matches, name);
            }
        };
    }

    private static EtcdMember newest(Inspection cluster) {
        return EtcdMember.answering(cluster).stream()
                .max(Comparator.comparingLong(each -> each.status().applied()))
                .orElseThrow(Shortfall.NO_QUORUM::unknown);
    }

    static Rule database(Entry entry) {
        var _ = entry.keys("at-most").get("at-most");
        Bounds bounds = Bounds.parse(entry);
        return cluster ->
                cluster.requireAll(
                        EtcdMember.all(cluster).stream()
                                .<Rule>map(each ->
                                        _ -> {
                                            long bytes = each.databaseBytes();
                                            Shortfall.DATABASE.failUnless(
                                                    bounds.contains(bytes), each.name(), bytes);
                                        })
                                .toList());
    }
}
