package io.jarnetes.launcher.status;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.launcher.advice.Finding;
import io.jarnetes.launcher.challenge.files.ChallengeFiles;
import io.jarnetes.launcher.challenge.running.Symptoms;
import io.jarnetes.launcher.directory.MemberData;
import io.jarnetes.launcher.directory.Remembered;
import io.jarnetes.launcher.keys.ClusterPki;
import io.jarnetes.launcher.manifests.Manifests;
import io.jarnetes.launcher.network.ApiProbe;
import io.jarnetes.launcher.observe.ComponentHealth;
import io.jarnetes.launcher.observe.MemberAnswers;
import io.jarnetes.launcher.observe.Survey;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * What is wrong with a running cluster at one moment. The layers are checked from the bottom up:
 * certificates, etcd, the API server, and its clients. What fails above a broken layer is an
 * effect, and not a finding of its own. On a challenge's cluster, callers get only {@link
 * Symptoms}.
 */
public final class Diagnosis {

    private final Findings found = new Findings();
    private final Evidence seen;

    private Diagnosis(Evidence seen) {
        this.seen = seen;
    }

    /**
     * Diagnoses the cluster that runs on a data directory. Silent components make this take
     * seconds. It opens no file that the cluster has locked, so the cluster's own process may call
     * it.
     */
    public static Diagnosis of(Path dir) {
        return of(dir, false);
    }

    private static Diagnosis of(Path dir, boolean membersData) {
        CompletableFuture<List<Finding>> files =
                Survey.aside(() -> CertificateCheck.findings(dir, false));
        try (Survey survey = new Survey(dir, Remembered.read(dir))) {
            survey.prefetch(ObjectCheck.PATHS);
            survey.prefetch(AdmissionCheck.PATHS);
            Diagnosis diagnosis = new Diagnosis(Evidence.gather(dir, survey));
            diagnosis.check(
                    diagnosis.table().healthy()
                            ? files.join()
                            : CertificateCheck.findings(dir, true),
                    membersData);
            return diagnosis;
        }
    }

    /**
     * Checks only the files in {@code pki} and, if they are intact, whether the stored values can
     * be decrypted. Finds nothing in a challenge.
     */
    public static List<Finding> ofKeys(Path dir) {
        if (ChallengeFiles.isChallenge(dir)) {
            return List.of();
        }
        List<Finding> files = CertificateCheck.findings(dir, false);
        return files.isEmpty() ? EncryptionCheck.inEtcd(dir) : files;
    }

    /**
     * Also compares the members' databases. The cluster's own process must not call this, because
     * it would lose its file locks.
     */
    public static Diagnosis withMembersData(Path dir) {
        Thread.ofPlatform().daemon().start(() -> warmUp(dir));
        return of(dir, true);
    }

    /** Preloads the classes for JSON and file locks, which takes as long as all TLS handshakes. */
    private static void warmUp(Path dir) {
        var _ = Json.bytes(Json.parse("{}"));
        // Taking this lock is safe: a member that starts meanwhile waits for it.
        var _ = MemberData.isInUse(dir.resolve("etcd-1"));
    }

    private void check(List<Finding> certificates, boolean membersData) {
        for (Finding finding : certificates) {
            rescueLastCopy();
            found.add(
                    finding,
                    !ClusterPki.ofLastStart(seen.cures().dir()).blockingFaults(true).isEmpty());
        }
        boolean certificatesWork = !found.blocked();
        Optional<Manifests> manifests = Manifests.of(seen.cures().dir());
        if (manifests.isPresent()) {
            new ManifestCheck(seen, found, manifests.get()).run(certificatesWork);
        }
        if (!found.blocked()) {
            checkServers(membersData);
        } else if (certificatesWork
                && seen.survey().lines().voters().stream().noneMatch(found::explains)) {
            // etcd doesn't depend on the other components, so their manifests can't explain its
            // faults.
            new MemberCheck(seen, found, new ComponentCheck(seen, found)).run(membersData);
        }
        if (manifests.isPresent() && found.isEmpty()) {
            new ManifestCheck(seen, found, manifests.get()).explainClients();
        }
        reportUnexplained();
        if (ChallengeFiles.isChallenge(seen.cures().dir())) {
            table().dropRemarks();
            // Keep the manifest warnings: students must learn when an edit has no effect.
            manifests.ifPresent(all -> new ManifestCheck(seen, found, all).warn(all.files()));
        }
    }

    /**
     * The repair of certificates restarts etcd, so data that is only in deleted files must be saved
     * first.
     */
    private void rescueLastCopy() {
        List<MemberAnswers> members = seen.survey().members();
        if (members.stream().noneMatch(each -> MemberData.exists(each.member().folder()))) {
            members.stream()
                    .filter(MemberAnswers::answers)
                    .findFirst()
                    .map(new MemberRepairs(seen, ListedMembers.newest(members))::rescue)
                    .ifPresent(found::add);
        }
    }

    private void checkServers(boolean membersData) {
        Survey survey = seen.survey();
        ComponentCheck components = new ComponentCheck(seen, found);
        // Don't ask a silent API server again: each request would wait for its time-out.
        boolean answers = survey.get(Survey.NODES).code() != 0;
        boolean etcdWorks = new MemberCheck(seen, found, components).run(membersData);
        if (!found.blocked()) {
            new EtcdRefusals(seen, found).run();
        }
        boolean serves = answers && etcdWorks && !found.blocked();
        ObjectCheck objects = new ObjectCheck(seen, found);
        for (Finding finding :
                EncryptionCheck.findings(seen, serves ? objects.errors() : List.of())) {
            found.add(finding, EncryptionCheck.blocks(seen));
            found.explain("kube-apiserver");
        }
        components.stopped();
        if (serves) {
            objects.unreadable();
        }
        if (serves && survey.get(ApiProbe.READY).ok()) {
            objects.rbac();
            AdmissionCheck admission = new AdmissionCheck(seen, found);
            admission.tryWrites();
            if (!table().healthy()) {
                new LeaseCheck(seen, found).run();
            }
            components.crashed();
            new NodeCheck(seen, found).run(admission.podSelector());
            admission.deadWebhooks();
            objects.apiServices();
        } else {
            components.crashed();
        }
        if (!etcdWorks && !found.isEmpty()) {
            addUnexplainedAsEffects();
        }
    }

    /**
     * Reports what no check has explained, so that only a healthy, ready cluster has no findings.
     */
    private void reportUnexplained() {
        if (found.blocked()) {
            addUnexplainedAsEffects();
            return;
        }
        List<ComponentHealth> rest = unexplained();
        if (!rest.isEmpty()) {
            ComponentHealth first = rest.getFirst();
            found.add(
                    new Finding(
                            seen.wasReady() ? "component-unhealthy" : "starting",
                            (seen.wasReady()
                                            ? "%s isn't healthy (%s); its log may say why"
                                            : "the start still waits for %s (%s)")
                                    .formatted(first.name(), first.health()),
                            rest.size() > 1
                                    ? List.of(notWorking(rest.subList(1, rest.size())))
                                    : List.of(),
                            List.of(seen.cures().logs(first.component()))));
        } else if (found.isEmpty() && !seen.wasReady()) {
            found.add(
                    new Finding(
                            "starting",
                            "the cluster isn't ready yet",
                            List.of(),
                            List.of(seen.cures().jarnetes("env", "--wait", "60"))));
        }
    }

    private void addUnexplainedAsEffects() {
        List<ComponentHealth> rest = unexplained();
        if (!rest.isEmpty()) {
            found.addEffect(notWorking(rest));
            rest.forEach(row -> found.explain(row.component()));
        }
    }

    private List<ComponentHealth> unexplained() {
        return table().rows().stream()
                .filter(row -> !row.healthy() && !found.explains(row.component()))
                .toList();
    }

    private static String notWorking(List<ComponentHealth> rows) {
        return "not healthy: "
                + String.join(", ", rows.stream().map(ComponentHealth::name).toList());
    }

    /** Everything that is wrong, the root cause first; empty for a healthy cluster. */
    public List<Finding> findings() {
        return shown(found.all(), ChallengeFiles.isChallenge(seen.cures().dir()));
    }

    /**
     * What keeps new workloads from running although the cluster works as it was told to, such as a
     * quota, a policy or a taint. Empty in a challenge, where it could be the answer.
     */
    public List<String> restrictions() {
        return ChallengeFiles.isChallenge(seen.cures().dir())
                ? List.of()
                : List.copyOf(found.restrictions());
    }

    /** The findings that keep the cluster from becoming ready until somebody repairs it. */
    public List<Finding> causes() {
        // A start that stalls before a challenge's set-up has nothing to hide.
        return shown(
                found.all().stream().filter(found::blocks).toList(),
                ChallengeFiles.isBuilt(seen.cures().dir()));
    }

    private List<Finding> shown(List<Finding> findings, boolean onlySymptoms) {
        if (findings.isEmpty()) {
            return List.of();
        }
        Path dir = seen.cures().dir();
        return onlySymptoms
                ? List.of(Symptoms.ofComponents(dir, table().rows()))
                : findings.stream().map(seen.cures()::connected).toList();
    }

    public StatusTable table() {
        return seen.table();
    }
}

