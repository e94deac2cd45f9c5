package io.jarnetes.cluster.spec;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The real workers of a control plane.
 *
 * @param host the name or address by which workers call the API server
 * @param address the IPv4 address of {@code host}. With containers, both are their network's
 *     gateway, and empty before the first start
 * @param external the workers that somebody else starts, each as NAME or NAME=ADDRESS
 * @param containers the number of workers to start in Docker, which are named from worker-1 on
 * @param image of the containers; empty for our own, which is built if it is missing
 * @param isolated whether the containers' network has no way out
 * @param addons the name of each one, including those that others need. {@link #NO_ADDON} among
 *     them switches off the default, which is network-policy
 */
public record WorkerOptions(
        String host,
        String address,
        List<String> external,
        int containers,
        String image,
        boolean isolated,
        List<String> addons) {

    /** No real workers. */
    public static final WorkerOptions NONE = inDocker(0);

    public static final String NO_ADDON = "none";

    /** The last number in a container's address is its own number plus this. */
    private static final int ADDRESS_OFFSET = 10;

    public WorkerOptions {
        external = List.copyOf(external);
        addons = List.copyOf(addons);
    }

    /** As {@code up --workers}. */
    public static WorkerOptions inDocker(int containers) {
        return new WorkerOptions("", "", List.of(), containers, "", false, List.of());
    }

    /** Whether the cluster is set up for real workers. */
    public boolean enabled() {
        return containers > 0 || !host.isEmpty();
    }

    /** The same options with the API server at this address. */
    public WorkerOptions at(String gateway) {
        return new WorkerOptions(gateway, gateway, external, containers, image, isolated, addons);
    }

    /** The same options with these add-ons instead. */
    public WorkerOptions withAddons(List<String> names) {
        return new WorkerOptions(host, address, external, containers, image, isolated, names);
    }

    /** The workers in Docker. */
    public List<Worker> inContainers() {
        String network = address.substring(0, address.lastIndexOf('.') + 1);
        return IntStream.rangeClosed(1, containers)
                .mapToObj(i -> new Worker("worker-" + i, network + (ADDRESS_OFFSET + i)))
                .toList();
    }

    /** All workers whose serving certificates are approved. */
    public List<Worker> all() {
        return Stream.concat(inContainers().stream(), external.stream().map(Worker::parse))
                .toList();
    }

    List<String> flags() {
        return List.of(
                containers > 0 ? "--workers=" + containers : "--advertise-address=" + host,
                "--worker-image=" + image,
                "--isolate-workers=" + isolated,
                "--external-workers=" + String.join(",", external),
                "--addons=" + String.join(",", addons));
    }
}
