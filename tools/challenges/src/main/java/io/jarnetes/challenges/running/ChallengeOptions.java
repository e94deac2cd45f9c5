package io.jarnetes.challenges.running;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.challenges.Challenge;
import io.jarnetes.challenges.files.ChallengeFiles;
import io.jarnetes.cluster.directory.Ports;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.text.UserException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The options of {@code up} on a challenge's directory. */
public final class ChallengeOptions {

    private static final String EPHEMERAL = "ephemeral-ports";
    private static final String APISERVER = "apiserver-port";
    private static final String CLIENTS = "etcd-client-ports";
    private static final String PEERS = "etcd-peer-ports";

    /** The flags that leave the challenge as its author made it. */
    private static final String ALLOWED =
            "data-dir|detach|static-pods|bind-address|san|console|v|.*-ports?";

    private ChallengeOptions() {}

    /**
     * Also removes what an unfinished set-up has left.
     *
     * @param asked what the flags would mean for another directory
     */
    public static ClusterSpec prepare(ClusterSpec asked, Flags flags) throws IOException {
        Path dir = asked.dataDir();
        List<String> given = flags.all().stream().filter(Flag::changed).map(Flag::name).toList();
        for (String flag : given) {
            if (!flag.matches(ALLOWED)) {
                throw new UserException(
                        "--%s can't be used on %s, which holds a challenge; choose another --data-dir"
                                .formatted(flag, dir));
            }
        }
        Challenge challenge = Challenge.stored(dir);
        if (!ChallengeFiles.isBuilt(dir)) {
            ChallengeFiles.removeCluster(dir);
        }
        ClusterSpec options = challenge.cluster().over(asked);
        ClusterSpec ports = choosePorts(options, given.contains(EPHEMERAL));
        // The flag may have further ports, for members that the student adds.
        List<Integer> clients =
                given.contains(CLIENTS) ? asked.etcdClientPorts() : clientPorts(ports, options);
        return withPorts(options, ports, clients, given);
    }

    /**
     * Prefers the last ports, which connected shells know. It takes a whole set or none, because a
     * free port among taken ones may belong to a stopped component of another cluster.
     */
    private static ClusterSpec choosePorts(ClusterSpec asked, boolean ephemeral) {
        Path dir = asked.dataDir();
        int usual = ClusterSpec.usual(dir).apiserverPort();
        return ChallengeFiles.lastStart(dir)
                .filter(last -> !ephemeral || last.apiserverPort() != usual)
                .filter(ChallengeOptions::areFree)
                .orElseGet(() -> areFree(asked) ? asked : ClusterSpec.ephemeral(dir));
    }

    private static boolean areFree(ClusterSpec set) {
        return Stream.concat(
                        Stream.of(
                                set.apiserverPort(),
                                set.controllerManagerPort(),
                                set.schedulerPort()),
                        set.etcdClientPorts().stream())
                .allMatch(port -> port == 0 || Ports.isFree(set.bindAddress(), port));
    }

    private static List<Integer> clientPorts(ClusterSpec ports, ClusterSpec asked) {
        List<Integer> clients = new ArrayList<>(ports.etcdClientPorts());
        while (!clients.isEmpty() && clients.size() < asked.members()) {
            clients.add(0);
        }
        return clients;
    }

    private static ClusterSpec withPorts(
            ClusterSpec asked, ClusterSpec ports, List<Integer> clients, List<String> given) {
        return asked.with(draft -> {
            draft.apiserverPort = (given.contains(APISERVER) ? asked : ports).apiserverPort();
            draft.etcdClientPorts = clients;
            // Peer ports stay for good, and the next challenge would take the usual ones.
            draft.etcdPeerPorts = given.contains(PEERS) ? asked.etcdPeerPorts() : List.of();
            draft.controllerManagerPort = ports.controllerManagerPort();
            draft.schedulerPort = ports.schedulerPort();
        });
    }
}
