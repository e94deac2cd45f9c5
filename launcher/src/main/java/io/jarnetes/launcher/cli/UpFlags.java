package io.jarnetes.launcher.cli;

import static io.jarnetes.launcher.cli.OwnCommand.chosen;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.network.BindAddress;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.ComponentOptions;
import io.jarnetes.cluster.spec.Host;
import io.jarnetes.cluster.text.Hosts;
import io.jarnetes.cluster.text.UserException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The flags of {@code up} that become a {@link ClusterSpec}. */
final class UpFlags extends FlagGroup {

    private static final ClusterSpec DEFAULTS = ClusterSpec.usual(Path.of(ClusterSpec.DATA_DIR));
    private static final List<String> MEDIA_TYPES =
            List.of(DEFAULTS.storageMediaType(), "application/vnd.kubernetes.protobuf");

    private final Flag<Integer> members =
            flags.number(
                    "members",
                    ClusterSpec.MEMBERS,
                    1,
                    ClusterSpec.MOST_MEMBERS,
                    "Number of etcd members that a new cluster begins with.");
    private final Flag<Integer> nodes =
            flags.number(
                    "nodes", DEFAULTS.nodes(), 0, Integer.MAX_VALUE, "Number of simulated nodes.");
    private final WorkerFlags workers = new WorkerFlags(flags);
    private final Flag<String> bindAddress =
            flags.string(
                    "bind-address",
                    ClusterSpec.LOOPBACK,
                    "Where the API server and etcd's client ports listen: an address of this"
                            + " machine, or 0.0.0.0 for all of them.");
    private final Flag<List<String>> sans =
            flags.strings(
                    "san",
                    List.of(),
                    "Additional DNS names and IP addresses for the certificates of the API server"
                            + " and etcd; those that it listens on are included anyway.");
    private final Flag<Integer> apiserverPort =
            flags.port("apiserver-port", DEFAULTS.apiserverPort(), "The API server's port.");
    private final Flag<List<String>> clientPorts =
            flags.strings(
                    "etcd-client-ports",
                    words(DEFAULTS.etcdClientPorts()),
                    "Ports for etcd's clients, one for each member.");
    private final Flag<List<String>> peerPorts =
            flags.strings(
                    "etcd-peer-ports",
                    words(DEFAULTS.etcdPeerPorts()),
                    "Ports for connections between etcd's members, one for each member.");
    private final Flag<Boolean> ephemeral =
            flags.bool(
                    "ephemeral-ports",
                    false,
                    "Use any free ports instead of the usual ones, so that several control planes"
                            + " can run at once.");
    private final Flag<Boolean> insecureEtcd =
            flags.bool("insecure-etcd", false, "Plain HTTP for etcd, without certificates.");
    private final Flag<String> mediaType =
            flags.string(
                    "storage-media-type",
                    DEFAULTS.storageMediaType(),
                    "How objects are stored in etcd: application/json or"
                            + " application/vnd.kubernetes.protobuf.");
    private final Flag<Integer> verbosity =
            flags.number("v", 0, 0, Integer.MAX_VALUE, "Verbosity of the logs.");
    private final Flag<Boolean> apiOnly =
            flags.bool(
                    "api-only",
                    false,
                    "Run only etcd and the API server, without controllers, scheduler and"
                            + " nodes. Pods then need no ServiceAccount.");
    private final Flag<Boolean> checkPods =
            flags.bool(
                    "check-pods",
                    true,
                    "Have simulated nodes check Pods as a kubelet does. If false, Pods"
                            + " become ready whatever they refer to or run.");
    private final Flag<List<String>> missingImages =
            flags.strings(
                    "missing-images",
                    List.of(),
                    "Images that simulated nodes can't pull: NAME, NAME:TAG, or REGISTRY/ for all that need a pull secret for it.");
    private final Map<String, Flag<List<String>>> args = programFlags();
    private final Flag<Boolean> staticPods =
            flags.bool(
                    "static-pods",
                    false,
                    "Show the components as Pods in kube-system, and configure them by the files in manifests/, as with kubeadm. The data directory remembers this.");
    private final ConsoleFlags console = new ConsoleFlags(flags);

    UpFlags(OwnFlags flags) {
        super(flags);
        flags.shorthand('v', verbosity);
    }

    private Map<String, Flag<List<String>>> programFlags() {
        Map<String, Flag<List<String>>> byProgram = new HashMap<>();
        for (String program : ComponentOptions.PROGRAMS) {
            String usage =
                    "A flag for %s, as NAME=VALUE, which replaces ours; may be repeated. Later starts keep these flags unless they get others; an empty one forgets them."
                            .formatted(program);
            byProgram.put(program, flags.all().stringArray(program + "-arg", List.of(), usage));
        }
        return byProgram;
    }

    /**
     * The specification that results from the flags.
     *
     * @param before the options for flags that aren't given
     * @param running whether {@code before} belongs to a running control plane, whose ports are
     *     known
     */
    ClusterSpec spec(ClusterSpec before, Host host, boolean running) {
        if (!MEDIA_TYPES.contains(mediaType.get())) {
            throw new UserException(
                    "--storage-media-type %s: must be %s"
                            .formatted(mediaType.get(), String.join(" or ", MEDIA_TYPES)));
        }
        BindAddress.of(bindAddress.get());
        Hosts.checkSans(sans.get());
        if (staticPods.changed()
                && !staticPods.get()
                && Manifests.of(before.dataDir()).isPresent()) {
            throw new UserException(
                    "--static-pods can't be switched off, because the manifests may name other data and keys; copy the cluster with `jarnetes snapshot save` and `jarnetes up --from`");
        }
        return (ephemeral.get() && !running ? before.withFreePorts() : before)
                .withMembers(chosen(members, before.members()))
                .withWorkers(workers.options(before.workers()))
                .withComponents(components(before.components()))
                .with(draft -> {
                    draft.host = host;
                    draft.nodes = chosen(nodes, draft.nodes);
                    draft.bindAddress = chosen(bindAddress, draft.bindAddress);
                    draft.apiserverPort = chosen(apiserverPort, draft.apiserverPort);
                    draft.etcdClientPorts = ports(clientPorts, draft.etcdClientPorts);
                    draft.etcdPeerPorts = ports(peerPorts, draft.etcdPeerPorts);
                    draft.insecureEtcd = chosen(insecureEtcd, draft.insecureEtcd);
                    draft.storageMediaType = chosen(mediaType, draft.storageMediaType);
                    draft.verbosity = chosen(verbosity, draft.verbosity);
                    draft.sans = chosen(sans, draft.sans);
                    draft.missingImages = chosen(missingImages, draft.missingImages);
                    draft.staticPods = staticPods.get();
                    draft.console = console.options(host == Host.PROGRAM, ephemeral.get());
                });
    }

    private static List<Integer> ports(Flag<List<String>> flag, List<Integer> usual) {
        return flag.changed() ? OwnFlags.ports(flag) : usual;
    }

    private static List<String> words(List<Integer> ports) {
        return ports.stream().map(String::valueOf).toList();
    }

    private ComponentOptions components(ComponentOptions before) {
        Map<String, List<String>> given = new HashMap<>(before.args());
        args.forEach((program, flag) -> {
            if (flag.changed()) {
                given.put(program, flag.get().stream().filter(word -> !word.isEmpty()).toList());
            }
        });
        return new ComponentOptions(
                chosen(apiOnly, before.apiOnly()), given, chosen(checkPods, before.checkPods()));
    }
}
