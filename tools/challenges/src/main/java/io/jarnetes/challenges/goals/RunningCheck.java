package io.jarnetes.challenges.goals;

import io.jarnetes.challenges.format.Entry;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.manifests.Manifest;
import io.jarnetes.cluster.network.Answer;
import io.jarnetes.cluster.network.ApiProbe;
import io.jarnetes.cluster.observe.ObservedMember;
import java.time.Instant;
import java.util.Optional;

/** The check {@code running}: a component does its work, and would still do so after a restart. */
record RunningCheck(String name) implements Rule {

    static Rule parse(Entry entry) {
        return new RunningCheck(
                entry.matching(
                        "kube-(apiserver|controller-manager|scheduler)|(etcd|node)-\\d{1,3}",
                        "kube-apiserver, kube-controller-manager, kube-scheduler, etcd-N or node-N"));
    }

    @Override
    public void require(Inspection cluster) {
        Optional<Unmet> failure =
                cluster.observer.once("running " + name, () -> cluster.failure(this::judge));
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    private void judge(Inspection cluster) {
        Shortfall.NOT_WORKING.failUnless(cluster.runs(name), name);
        if (name.startsWith("node-")) {
            if (!cluster.pki.nodes().contains(name)) {
                throw Shortfall.MISSING.unknown(name);
            }
            Shortfall.NOT_WORKING.failUnless(ReadyCheck.nodeWorks(cluster, name), name);
            return;
        }
        if (name.startsWith("etcd-")) {
            member(cluster);
        } else if (name.equals(Inspection.API_SERVER)) {
            apiServer(cluster);
        } else {
            elected(cluster);
        }
        requireManifest(cluster, name);
    }

    static void requireManifest(Inspection cluster, String name) {
        Shortfall.OUTDATED.failUnless(
                cluster.manifests
                        .find(name)
                        .filter(Manifest::isValid)
                        .map(cluster.manifests::args)
                        .filter(Launch.last(cluster.dir, name)::uses)
                        .isPresent(),
                name);
    }

    private void member(Inspection cluster) {
        ObservedMember member =
                cluster.observer.member(name).orElseThrow(() -> Shortfall.NO_MEMBER.unknown(name));
        new EtcdMember(cluster, member).requireCurrent();
        Shortfall.OUTDATED.failUnless(MemberData.exists(member.member().folder()), name);
        Certificates.requirePairs(cluster, name);
    }

    private void apiServer(Inspection cluster) {
        Answer ready = cluster.get(ApiProbe.READY);
        if (ready.code() == 0) {
            throw Shortfall.NO_API.unknown();
        }
        Shortfall.NOT_WORKING.failUnless(ready.ok(), name);
        Certificates.requirePairs(cluster, name);
        var _ = EncryptionChecks.fileInEffect(cluster);
    }

    private void elected(Inspection cluster) {
        Launch launch = Launch.last(cluster.dir, name);
        boolean elects = cluster.observer.options().components().holdsLease(name);
        var _ = cluster.uid();
        Shortfall.NOT_WORKING.failUnless(
                elects ? leads(cluster, launch.time()) : cluster.observer.healthz(name).ok(), name);
        cluster.manifests
                .path(name, "kubeconfig")
                .ifPresent(file -> {
                    // A renewed Lease proves the credentials in use. Without one, only the file
                    // can.
                    boolean changed = launch.hasChanged(file);
                    if (changed || !elects) {
                        Certificates.requireKubeconfig(cluster, name, file);
                    }
                    Shortfall.OUTDATED.failUnless(elects || !changed, name);
                });
    }

    /** Every run has the same identity, so only a renewal after the start counts. */
    private boolean leads(Inspection cluster, Instant started) {
        return cluster.find(new ObjectRef("lease", name, "kube-system")).isPresent()
                && cluster.observer.isRenewed(name, started);
    }
}
