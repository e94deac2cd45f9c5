package io.jarnetes.cluster.keys;

import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.WorkerFiles;
import io.jarnetes.cluster.network.BindAddress;
import io.jarnetes.cluster.spec.WorkerOptions;
import io.jarnetes.pki.Algorithm;
import io.jarnetes.pki.JoinFiles;
import io.jarnetes.pki.PkiCheck;
import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.pki.PkiOptions;
import io.jarnetes.pki.PkiRepair;
import io.jarnetes.pki.Profile;
import io.jarnetes.pki.Profiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The certificates and kubeconfigs that a start with these command lines needs. */
public record ClusterPki(CommandLines lines) {

    public static ClusterPki ofLastStart(Path dir) {
        return new ClusterPki(CommandLines.ofLastStart(dir));
    }

    public PkiDirectory directory() {
        return DataDirectory.pki(lines.spec().dataDir());
    }

    public List<String> nodes() {
        return lines.simulatedNodes();
    }

    /** The options for new certificates, including the servers' extra host names. */
    public PkiOptions pkiOptions() {
        WorkerOptions workers = lines.spec().workers();
        List<String> advertised =
                workers.enabled() ? List.of(workers.host(), workers.address()) : List.of();
        List<String> hosts =
                Stream.of(
                                BindAddress.of(lines.spec().bindAddress()).names(),
                                lines.spec().sans(),
                                advertised)
                        .flatMap(List::stream)
                        .distinct()
                        .toList();
        return new PkiOptions(
                Algorithm.ECDSA_P256,
                Duration.ofDays(PkiOptions.DEFAULT_DAYS),
                hosts,
                nodes(),
                lines.apiserverUrl(),
                lines.apiserverUrl());
    }

    public List<Profile> profiles(List<String> hosts) {
        return profiles(nodes(), hosts);
    }

    private List<Profile> profiles(List<String> nodes, List<String> hosts) {
        List<Profile> profiles = new ArrayList<>(Profiles.all(nodes, hosts));
        if (lines.spec().workers().enabled()) {
            profiles.addAll(Profiles.forWorkers());
        }
        return profiles;
    }

    /** See {@link PkiCheck}. */
    public List<PkiCheck.Fault> faults(boolean thorough) {
        return faults(thorough, nodes());
    }

    /** Leaves out the files of all other nodes. */
    public List<PkiCheck.Fault> faults(boolean thorough, List<String> nodes) {
        return new PkiCheck(directory(), lines.apiserverUrl(), thorough)
                .faults(profiles(nodes, List.of()));
    }

    /** The faults in files that a component reads. */
    public List<PkiCheck.Fault> blockingFaults(boolean thorough) {
        return faults(thorough).stream()
                .filter(fault -> !fault.spare() && isUsed(fault.owner()))
                .toList();
    }

    private boolean isUsed(String owner) {
        return owner.equals("kube-proxy")
                ? lines.spec().workers().enabled()
                : !(owner.contains("etcd") && lines.spec().insecureEtcd());
    }

    /**
     * @param report gets a line for each repair
     */
    public void repair(Consumer<String> report) {
        PkiOptions wanted = pkiOptions();
        new PkiRepair(directory(), wanted, report).repairAll(profiles(wanted.hosts()));
        writeWorkerFiles(report);
    }

    /**
     * @param report receives instructions if the workers get a new CA certificate
     */
    public void writeWorkerFiles(Consumer<String> report) {
        if (!lines.spec().workers().enabled()) {
            return;
        }
        WorkerFiles files = new WorkerFiles(lines.spec().dataDir());
        boolean newAuthority = new JoinFiles(files.join()).hasOutdatedAuthority(directory());
        files.write(directory(), lines.apiserverUrl(lines.spec().workers().host()));
        if (newAuthority) {
            report.accept(
                    files.join()
                            + " has the new CA certificate. Workers that run our image and mount this folder request new certificates by themselves");
            report.accept(
                    "on any other worker, copy these files again, move the kubelet's kubeconfig and /var/lib/kubelet/pki aside, and restart the kubelet and kube-proxy");
            report.accept(
                    "once the workers are Ready, restart the Pods that call the API server, starting with `kubectl -n kube-system rollout restart daemonset,deployment`");
        }
    }
}
