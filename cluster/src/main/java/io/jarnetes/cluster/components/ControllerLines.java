package io.jarnetes.cluster.components;

import io.jarnetes.cluster.directory.ExtraArgs;
import java.util.ArrayList;
import java.util.List;

/** The arguments of the controller manager and the scheduler. */
record ControllerLines(CommandLines lines) {

    List<String> controllerManager() {
        List<String> args =
                new ArrayList<>(
                        List.of(
                                "--kubeconfig=" + lines.file("kube-controller-manager.kubeconfig"),
                                "--bind-address=127.0.0.1",
                                "--secure-port=" + lines.ports().controllerManager(),
                                "--client-ca-file=" + lines.file("ca.crt"),
                                "--use-service-account-credentials=true",
                                "--service-account-private-key-file="
                                        + lines.file("service-accounts.key"),
                                "--root-ca-file=" + lines.file("ca.crt"),
                                "--cluster-signing-cert-file=" + lines.file("ca.crt"),
                                "--cluster-signing-key-file=" + lines.file("ca.key"),
                                "--cluster-name=kubernetes",
                                "--cluster-cidr=" + CommandLines.POD_RANGE,
                                CommandLines.SERVICE_RANGE_FLAG,
                                CommandLines.IDENTITY + "=" + lines.identity(),
                                "--v=" + lines.spec().verbosity()));
        if (lines.spec().temporary()) {
            // Otherwise a test that stops a node would wait up to 10 s after an earlier test's.
            args.add("--node-eviction-rate=1000");
        }
        return args;
    }

    List<String> scheduler(ExtraArgs extra) {
        List<String> args =
                new ArrayList<>(
                        List.of(
                                "--kubeconfig=" + lines.file("kube-scheduler.kubeconfig"),
                                "--bind-address=127.0.0.1",
                                "--secure-port=" + lines.ports().scheduler(),
                                "--client-ca-file=" + lines.file("ca.crt"),
                                CommandLines.IDENTITY + "=" + lines.identity(),
                                "--v=" + lines.spec().verbosity()));
        if (extra.has("config")) {
            // Readiness and `status` go by this lease, whatever the file says.
            args.add("--leader-elect=true");
            args.add("--leader-elect-resource-name=kube-scheduler");
            args.add("--leader-elect-resource-namespace=kube-system");
        }
        return extra.over(args);
    }
}
