package io.jarnetes.cluster.workers;

import java.util.List;
import java.util.Optional;

/** The workers' network: a /24 with this machine as its gateway. */
record WorkerNetwork(Docker docker, ClusterLabel label, boolean isolated) {

    /** Whether an earlier start has left the network as it is needed now. */
    boolean exists(String gateway) {
        return docker.inspect(
                        "network",
                        label.cluster(),
                        "{{(index .IPAM.Config 0).Gateway}} {{.Internal}}")
                .equals(Optional.of(gateway + " " + isolated));
    }

    /**
     * Creates the network, and returns its gateway.
     *
     * @param former the gateway of the last start, which is kept if its range is free; or empty
     */
    String create(String former) {
        if (!former.isEmpty() && docker.attempt(creation(former)).ok()) {
            return former;
        }
        // Docker knows which range is free, but allows fixed addresses only in one that it was
        // given.
        docker.run("network", "create", "--label=" + label.text(), label.cluster());
        String range =
                docker.run(
                        "network",
                        "inspect",
                        "--format={{(index .IPAM.Config 0).Subnet}}",
                        label.cluster());
        docker.run("network", "rm", label.cluster());
        String gateway = prefix(range) + "1";
        docker.run(creation(gateway));
        return gateway;
    }

    private List<String> creation(String gateway) {
        return List.of(
                "network",
                "create",
                "--label=" + label.text(),
                "--subnet=" + prefix(gateway) + "0/24",
                "--gateway=" + gateway,
                "--internal=" + isolated,
                label.cluster());
    }

    private static String prefix(String address) {
        return address.substring(0, address.lastIndexOf('.') + 1);
    }
}
