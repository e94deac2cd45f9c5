package io.jarnetes.cluster.components;

import io.jarnetes.cluster.directory.ExtraArgs;
import io.jarnetes.cluster.directory.Ports;
import io.jarnetes.cluster.spec.ClusterSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The arguments of the controller manager and the scheduler. */
record ControllerLines(ClusterSpec options, Ports ports, Path pki, String identity) {

    List<String> controllerManager() {
        List<String> args =
                new ArrayList<>(
                        List.of(
                                "--kubeconfig=" + file("kube-controller-manager.kubeconfig"),
                                "--bind-address=127.0.0.1",
                                "--secure-port=" + ports.controllerManager(),
                                "--client-ca-file=" + file("ca.crt"),
                                "--use-service-account-credentials=true",
                                "--service-account-private-key-file="
                                        + file("service-accounts.key"),
                                "--root-ca-file=" + file("ca.crt"),
                                "--cluster-signing-cert-file=" + file("ca.crt"),
                                "--cluster-signing-key-file=" + file("ca.key"),
                                "--cluster-name=kubernetes",
                                "--cluster-cidr=" + CommandLines.POD_RANGE,
                                CommandLines.SERVICE_RANGE_FLAG,
                                CommandLines.IDENTITY + "=" + identity,
                                "--v=" + options.verbosity()));
        if (options.temporary()) {
            // Otherwise a test that stops a node would wait up to 10 s after an earlier test's.
            args.add("--node-eviction-rate=1000");
        }
        return args;
    }

    List<String> scheduler(ExtraArgs extra) {
        List<String> args =
                new ArrayList<>(
                        List.of(
                                "--kubeconfig=" + file("kube-scheduler.kubeconfig"),
                                "--bind-address=127.0.0.1",
                                "--secure-port=" + ports.scheduler(),
                                "--client-ca-file=" + file("ca.crt"),
                                CommandLines.IDENTITY + "=" + identity,
                                "--v=" + options.verbosity()));
        if (extra.has("config")) {
            // Readiness and `status` go by this lease, whatever the file says.
            args.add("--leader-elect=true");
            args.add("--leader-elect-resource-name=kube-scheduler");
            args.add("--leader-elect-resource-namespace=kube-system");
        }
        return extra.over(args);
    }

    private String file(String name) {
        return pki.resolve(name).toString();
    }
}
