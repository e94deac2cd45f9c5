package io.jarnetes.cluster.observe;

import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.MemberData;
import java.time.Duration;

/**
 * Makes time limits and pauses longer for a large cluster. Its start takes minutes, a garbage
 * collection stops it for seconds, and a diagnosis reads the certificates of all its nodes.
 *
 * @param databaseBytes of all members together
 */
public record Patience(int nodes, long databaseBytes) {
    private static final int NODES_PER_STEP = 250;
    private static final long BYTES_PER_STEP = 256 << 20;
    private static final int MAX_FACTOR = 8;

    /** Opens no database, so the cluster's own process keeps its file locks. */
    public static Patience of(CommandLines lines) {
        long bytes = 0;
        for (CommandLines.Member member : lines.members()) {
            bytes += MemberData.database(member.folder()).toFile().length();
        }
        return new Patience(lines.nodeNames().size(), bytes);
    }

    public Duration stretch(Duration forALab) {
        return forALab.multipliedBy(
                Math.min(MAX_FACTOR, 1 + nodes / NODES_PER_STEP + databaseBytes / BYTES_PER_STEP));
    }
}
