package io.jarnetes.cluster.directory;

import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.cluster.text.UserException;
import java.nio.file.Path;
import java.util.List;

/** Refuses the options of a start that its data directory can't satisfy. */
final class OptionChecks {

    /** The disk space that a member of etcd needs to start: the first segment of its log. */
    private static final long MEMBER_BYTES = 64_000_000;

    /** The disk space that everything else needs to start. */
    private static final long REST_BYTES = 4_000_000;

    private OptionChecks() {}

    /** Refuses options that contradict what an earlier start has created. */
    static void checkSameCluster(Path dir, Remembered remembered, ClusterSpec options) {
        // Accept the original values too, because a container restarts with its original flags.
        List<Integer> peers =
                remembered.slots().stream()
                        .filter(MemberSlot::isMember)
                        .map(MemberSlot::peerPort)
                        .toList();
        int members = peers.isEmpty() ? remembered.members() : peers.size();
        if (options.members() != remembered.members() && options.members() != members) {
            throw new UserException(
                    "%s holds a cluster of %s members, and --members is %d; leave the flag out and change members with `etcdctl member` and `jarnetes member start`, or choose another --data-dir"
                            .formatted(dir, members, options.members()));
        }
        boolean insecure = remembered.insecureEtcd();
        if (insecure != options.insecureEtcd()) {
            throw new UserException(
                    "%s holds a cluster whose etcd members speak %s; start it %s --insecure-etcd, or choose another --data-dir"
                            .formatted(
                                    dir,
                                    insecure ? "plain HTTP" : "TLS",
                                    insecure ? "with" : "without"));
        }
        List<Integer> asked = options.etcdPeerPorts();
        if (!asked.isEmpty()
                && !asked.equals(ClusterSpec.peerPorts(options.members()))
                && !asked.equals(remembered.peerPorts())
                && !asked.equals(peers)) {
            throw new UserException(
                    "%s holds a cluster whose members keep the peer ports %s, and --etcd-peer-ports is %s; leave the flag out, or choose another --data-dir"
                            .formatted(dir, ClusterSpec.commas(peers), ClusterSpec.commas(asked)));
        }
    }

    static void checkSpace(Path dir, int members) {
        long needed = members * MEMBER_BYTES + REST_BYTES;
        // File.getUsableSpace also works in a chroot; a FileStore needs an entry in the list of
        // mounts.
        long free = dir.toFile().getUsableSpace();
        if (free < needed) {
            throw new UserException(
                    "the disk of %s is full: %d MB are free, and %d members of etcd need %d MB to start; make room, or choose another --data-dir"
                            .formatted(dir, free / 1_000_000, members, needed / 1_000_000));
        }
    }
}
