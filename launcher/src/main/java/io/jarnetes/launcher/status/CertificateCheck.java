package io.jarnetes.launcher.status;

import io.jarnetes.launcher.advice.Cures;
import io.jarnetes.launcher.advice.Finding;
import io.jarnetes.launcher.keys.ClusterPki;
import io.jarnetes.pki.PkiCheck;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Finds keys, certificates and kubeconfigs that don't work, from the files alone. */
final class CertificateCheck {

    /** Keeps the message short when a wrong clock or a replaced CA invalidates all files. */
    private static final int MOST_SHOWN = 4;

    private CertificateCheck() {}

    /**
     * @param thorough whether to verify every signature, which is too slow for a healthy cluster
     */
    static List<Finding> findings(Path dir, boolean thorough) {
        ClusterPki cluster = ClusterPki.ofLastStart(dir);
        List<PkiCheck.Fault> faults = cluster.faults(thorough);
        if (!faults.isEmpty()) {
            // Check again, in case a key and its certificate were being replaced.
            faults.forEach(fault -> cluster.directory().awaitReplacement(fault.owner()));
            faults = cluster.faults(true);
        }
        if (faults.isEmpty()) {
            return List.of();
        }
        List<PkiCheck.Fault> shown = faults.stream().limit(MOST_SHOWN).toList();
        String cause =
                shown.stream().map(PkiCheck.Fault::text).collect(Collectors.joining("; "))
                        + (faults.size() > MOST_SHOWN
                                ? "; and " + (faults.size() - MOST_SHOWN) + " more"
                                : "");
        Cures cures = new Cures(dir);
        return List.of(
                EncryptionCheck.withLostKeys(
                        dir,
                        new Finding(
                                "certificate",
                                cause,
                                shown.stream()
                                        .map(fault ->
                                                effect(fault.owner())
                                                        + ", now or after the next restart")
                                        .distinct()
                                        .toList(),
                                List.of(
                                        cures.jarnetes("pki", "repair"),
                                        cures.jarnetes("member", "restart")))));
    }

    private static String effect(String owner) {
        return switch (owner) {
            case "ca" ->
                    "certificates for the API server and its clients can't be verified or signed";
            case "etcd/ca" -> "certificates for etcd and its clients can't be verified or signed";
            case "kube-api-server" -> "no client can connect to the API server";
            case "etcd/server" -> "no client can connect to etcd";
            case "etcd/peer" -> "etcd's members can't connect to each other";
            case "etcd/healthcheck-client" -> "etcdctl can't connect to etcd";
            case "apiserver-etcd-client" -> "the API server can't connect to etcd";
            case "apiserver-kubelet-client" -> "the API server can't connect to kubelets";
            case "front-proxy-ca", "front-proxy-client" -> "aggregated APIs refuse the API server";
            case "service-accounts" -> "the tokens of controllers and Pods may be refused";
            default -> owner + " can't connect to the API server with these credentials";
        };
    }
}
