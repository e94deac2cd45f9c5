package io.jarnetes.tests.etcd.mixed.cluster;

import io.jarnetes.etcd.server.start.ServerProgram;
import io.jarnetes.tests.support.UpstreamPrograms;
import java.nio.file.Path;

/**
 * A version of upstream that runs in the same cluster.
 *
 * @param folder the folder with its programs
 * @param compatibility the version that this project's members emulate
 * @param catchUp the flag for the number of entries that are kept for followers
 */
public record Upstream(String folder, String compatibility, String catchUp) {
    private static final String CATCH_UP_3_5 = "--experimental-snapshot-catchup-entries";

    /** This project's members emulate 3.5 on its directories. */
    public static final Upstream V3_4 = new Upstream("etcd-3.4.23", "3.5", CATCH_UP_3_5);

    public static final Upstream V3_5_16 = new Upstream("etcd-3.5.16", "3.5", CATCH_UP_3_5);
    public static final Upstream V3_5_30 = new Upstream("etcd-3.5.30", "3.5", CATCH_UP_3_5);
    public static final Upstream V3_6 =
            new Upstream("etcd-3.6", "3.6", "--snapshot-catchup-entries");

    public static final Upstream V3_7 =
            new Upstream("etcd-3.7", "3.7", "--snapshot-catchup-entries");

    /** With members of this project that still emulate 3.5, like in the middle of an upgrade. */
    public static final Upstream V3_6_AMONG_3_5 =
            new Upstream("etcd-3.6", "3.5", "--snapshot-catchup-entries");

    public static final Upstream V3_7_AMONG_3_6 =
            new Upstream("etcd-3.7", "3.6", "--snapshot-catchup-entries");

    ServerProgram program() {
        return ServerProgram.theirs(folder.substring("etcd-".length()));
    }

    public Path etcdctl() {
        return UpstreamPrograms.path(folder + "/usr/bin/etcdctl");
    }

    /** Flags for such a short log that a member that is down for a moment needs a snapshot. */
    public String[] shortLogs() {
        return new String[] {"--snapshot-count=20", catchUp + "=5"};
    }

    /**
     * Whether operations within transactions need the same permissions as on their own. Before
     * 3.5.30, inner transactions weren't checked, nor were the previous values and leases of puts.
     * The data of such a member may differ from that of any newer one, of either implementation.
     */
    public boolean checksWithinTxns() {
        return !equals(V3_5_16);
    }

    /** The cluster's version, as {@code etcdctl} and {@code /version} print it. */
    public String clusterVersion() {
        return compatibility + ".0";
    }

    @Override
    public String toString() {
        return folder;
    }
}
