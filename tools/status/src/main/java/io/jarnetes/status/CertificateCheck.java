package io.jarnetes.status;

import io.jarnetes.cluster.advice.Finding;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.pki.PkiCheck;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds keys, certificates and kubeconfigs that don't work, from the files alone. */
final class CertificateCheck {

    /** Keeps the message short when a wrong clock or a replaced CA invalidates all files. */
    private static final int MOST_SHOWN = 4;

    private CertificateCheck() {}

    static Optional<Finding> finding(List<PkiCheck.Fault> faults) {
        if (faults.isEmpty()) {
            return Optional.empty();
        }
        List<PkiCheck.Fault> shown = faults.stream().limit(MOST_SHOWN).toList();
        String cause =
                shown.stream().map(PkiCheck.Fault::text).collect(Collectors.joining("; "))
                        + (faults.size() > MOST_SHOWN
                                ? "; and " + (faults.size() - MOST_SHOWN) + " more"
                                : "");
        return Optional.of(
                Kind.CERTIFICATE.of(
                        cause,
                        shown.stream()
                                .map(fault ->
                                        effect(fault.owner()) + ", now or after the next restart")
                                .distinct()
                                .toList(),
                        List.of(
                                Command.jarnetes("pki", "repair"),
                                Command.jarnetes("member", "restart"))));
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
