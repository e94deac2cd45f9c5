package io.jarnetes.launcher.challenge.goals;

import io.jarnetes.etcd.ctl.client.ClientConfig;
import io.jarnetes.etcd.ctl.client.ClientException;
import io.jarnetes.etcd.ctl.client.StoreProbe;
import io.jarnetes.etcd.ctl.etcdctl.MemberReader;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.launcher.challenge.format.Entry;
import io.jarnetes.launcher.directory.ExtraArgs;
import io.jarnetes.launcher.status.MemberAgreement;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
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
        Shortfall.NO_WRITES.failUnless(!current.hasAlarm());
        for (EtcdMember each : EtcdMember.answering(cluster)) {
            long quota = each.metric("etcd_server_quota_backend_bytes");
            Shortfall.NEARLY_FULL.failUnless(
                    quota <= 0 || (double) each.databaseBytes() < FULL * (double) quota,
                    each.name());
        }
        // With authentication on, the JSON gateway refuses certificates.
        if (!current.answers().status().ok()) {
            requirePermission(cluster, current);
        }
    }

    /** A dry run only reads etcd. Call this only if there is room, or it would raise NOSPACE. */
    private static void requirePermission(Inspection cluster, EtcdMember member) {
        ClientConfig config =
                member.config(
                        Certificates.path(cluster, Inspection.API_SERVER, "etcd-certfile"),
                        Certificates.path(cluster, Inspection.API_SERVER, "etcd-keyfile"));
        String root = ExtraArgs.etcdPrefix(cluster.pki.options().components());
        try (StoreProbe etcd = new StoreProbe(config, cluster.limit)) {
            requireAccess(etcd, root + "/health", Shortfall.NO_WRITES);
            requireAccess(etcd, "compact_rev_key", Shortfall.NO_COMPACTION);
        }
    }

    private static void requireAccess(StoreProbe etcd, String key, Shortfall denied) {
        try {
            etcd.checkAccess(key);
        } catch (ClientException e) {
            throw ClientException.isDenial(e.text()) ? denied.found() : e;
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
        String metrics =
                ours.stream().map(each -> each.metrics().text()).collect(Collectors.joining());
        return listed.size() == ours.size()
                && listed.stream()
                        .allMatch(each ->
                                metrics.contains(
                                        "etcd_server_id{server_id=\"%x\"}".formatted(each.id())))
                && MemberAgreement.conflict(ours.stream().map(EtcdMember::answers).toList())
                        .isEmpty();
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
                (found.isEmpty() ? Shortfall.NO_KEY : Shortfall.DIFFERENT)
                        .failUnless(matches, name);
            }
        };
    }

    private static EtcdMember newest(Inspection cluster) {
        return EtcdMember.answering(cluster).stream()
                .max(
                        Comparator.comparingLong(
                                each -> each.metric("etcd_server_proposals_applied_total")))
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
