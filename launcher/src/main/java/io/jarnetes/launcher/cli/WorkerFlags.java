package io.jarnetes.launcher.cli;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.cluster.spec.Worker;
import io.jarnetes.cluster.spec.WorkerOptions;
import io.jarnetes.cluster.text.Hosts;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.workers.Addon;
import io.jarnetes.cluster.workers.WorkerRules;
import io.jarnetes.net.dial.DialRules;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;

/**
 * The flags of {@code up} for real workers. Those that aren't given stay as they were last time.
 */
public final class WorkerFlags extends FlagGroup {

    private static final int MOST_CONTAINERS = 20;

    private final Flag<Integer> containers =
            flags.number(
                    "workers",
                    0,
                    0,
                    MOST_CONTAINERS,
                    "Number of real workers to start in Docker, instead of simulated nodes;"
                            + " needs Linux.");
    private final Flag<String> image =
            flags.string(
                    "worker-image",
                    "",
                    "Image for --workers, instead of ours, which is built if it is missing.");
    private final Flag<Boolean> isolated =
            flags.bool(
                    "isolate-workers",
                    false,
                    "Let --workers reach only each other and this machine.");
    private final Flag<String> advertise =
            flags.string(
                    "advertise-address",
                    "",
                    "Set the cluster up for real workers that you start yourself, and that"
                            + " reach this machine at this IPv4 address or name.");
    private final Flag<List<String>> external =
            flags.strings(
                    "external-workers",
                    List.of(),
                    "Workers that you start yourself, as NAME=ADDRESS or as a NAME that"
                            + " resolves; their serving certificates are approved.");
    private final Flag<List<String>> addons =
            flags.strings(
                    "addons",
                    List.of(),
                    "Add-ons for real workers, which have network-policy by default: "
                            + Addon.choices()
                            + ".");

    public WorkerFlags(OwnFlags flags) {
        super(flags);
    }

    /**
     * @param before the workers of the last start
     */
    public WorkerOptions options(WorkerOptions before) {
        List<String> others = OwnCommand.chosen(external, before.external());
        others.forEach(Worker::parse);
        int number = OwnCommand.chosen(containers, before.containers());
        WorkerOptions workers =
                number > 0 ? inDocker(number, others, before) : elsewhere(others, before);
        // A lab passes an empty flag if its variable isn't set.
        List<String> named = Addon.names(addons.get());
        return workers.withAddons(named.isEmpty() ? before.addons() : named);
    }

    private WorkerOptions inDocker(int number, List<String> others, WorkerOptions before) {
        if (advertise.changed()) {
            throw WorkerRules.badAddress(
                    advertise.get(),
                    "with --workers, the address is that of their network; leave the flag out");
        }
        return new WorkerOptions(
                before.host(),
                before.address(),
                others,
                number,
                OwnCommand.chosen(image, before.image()),
                OwnCommand.chosen(isolated, before.isolated()),
                List.of());
    }

    private WorkerOptions elsewhere(List<String> others, WorkerOptions before) {
        if (image.changed() || isolated.changed()) {
            throw new UserException("--worker-image and --isolate-workers need --workers");
        }
        String host = OwnCommand.chosen(advertise, before.containers() > 0 ? "" : before.host());
        if (host.isEmpty() && !others.isEmpty()) {
            throw new UserException(
                    "--external-workers needs --advertise-address, at which they reach this machine");
        }
        return host.isEmpty()
                ? WorkerOptions.NONE
                : new WorkerOptions(host, resolve(host), others, 0, "", false, List.of());
    }

    private static String resolve(String host) {
        if (!Hosts.isName(host) && !Hosts.isAddress(host)) {
            throw WorkerRules.badAddress(host, "neither a DNS name nor an IP address");
        }
        try {
            return DialRules.lookUp(host, 0).stream()
                    .map(InetSocketAddress::getAddress)
                    .filter(WorkerFlags::podsCanReach)
                    .findFirst()
                    .orElseThrow(() ->
                            WorkerRules.badAddress(
                                    host,
                                    "must be an IPv4 address of this machine that other machines can reach"))
                    .getHostAddress();
        } catch (IOException e) {
            throw WorkerRules.badAddress(host, "no such host");
        }
    }

    private static boolean podsCanReach(InetAddress address) {
        return address instanceof Inet4Address
                && !address.isLoopbackAddress()
                && !address.isAnyLocalAddress()
                && !address.isLinkLocalAddress()
                && !address.isMulticastAddress();
    }
}
