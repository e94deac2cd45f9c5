package io.jarnetes.etcd.server.metrics;

import io.jarnetes.etcd.raft.StateType;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.text.GoDuration;
import io.jarnetes.text.GoFloat;
import io.jarnetes.text.JsonQuote;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The traffic between members as {@code /v2/stats} reports it. For any thread. */
public final class Statistics {
    private static final double NANOS_A_MILLI = 1e6;

    private final String id;
    private final Instant start = Instant.now();
    private final Map<Long, Follower> followers = new HashMap<>();
    private final Rate sent = new Rate();
    private final Rate received = new Rate();
    private StateType role = StateType.FOLLOWER;
    private String leader = "";
    private Instant leaderSince = start;

    public Statistics(long id) {
        this.id = Ids.hex(id);
    }

    /** Notes a new leader, or that there is none. */
    public synchronized void leadership(StateType nowRole, long nowLeader) {
        role = nowRole;
        String name = nowLeader == 0 ? "" : Ids.hex(nowLeader);
        if (!name.isEmpty() && !name.equals(leader)) {
            leader = name;
            leaderSince = Instant.now();
        }
    }

    public synchronized void appendReceived(long bytes) {
        received.add(bytes);
    }

    /** Notes an append to a follower, with or without entries, and how long it took. */
    synchronized void appendSent(long to, long bytes, long nanos) {
        sent.add(bytes);
        followers.computeIfAbsent(to, follower -> new Follower()).add(nanos / NANOS_A_MILLI);
    }

    /** The JSON for {@code /v2/stats/self}. */
    public synchronized String self(String name) {
        String state =
                switch (role) {
                    case LEADER -> "StateLeader";
                    case FOLLOWER -> "StateFollower";
                    case CANDIDATE -> "StateCandidate";
                    case PRE_CANDIDATE -> "StatePreCandidate";
                };
        StringBuilder out = new StringBuilder();
        JsonQuote.append(out.append("{\"name\":"), name);
        out.append(",\"id\":\"").append(id);
        out.append("\",\"state\":\"").append(state);
        out.append("\",\"startTime\":\"").append(start);
        out.append("\",\"leaderInfo\":{\"leader\":\"").append(leader);
        Duration uptime = Duration.between(leaderSince, Instant.now());
        out.append("\",\"uptime\":\"")
                .append(GoDuration.format(uptime.truncatedTo(ChronoUnit.MICROS)));
        out.append("\",\"startTime\":\"").append(leaderSince);
        out.append("\"},\"recvAppendRequestCnt\":").append(received.count);
        received.write(out, "recv");
        out.append(",\"sendAppendRequestCnt\":").append(sent.count);
        sent.write(out, "send");
        return out.append('}').toString();
    }

    /**
     * The JSON for {@code /v2/stats/leader}.
     *
     * @param others all other members
     */
    public synchronized String leader(List<Long> others) {
        StringBuilder out = new StringBuilder("{\"leader\":\"").append(id);
        out.append("\",\"followers\":{");
        String before = "\"";
        for (long other : others) {
            out.append(before).append(Ids.hex(other)).append("\":");
            followers.getOrDefault(other, new Follower()).write(out);
            before = ",\"";
        }
        return out.append("}}").toString();
    }

    /** How long messages to a follower took, in milliseconds. */
    private static final class Follower {
        private long count;
        private double current;
        private double sum;
        private double sumOfSquares;
        private double least = 0x1p63;
        private double most;

        void add(double millis) {
            count++;
            current = millis;
            sum += millis;
            sumOfSquares += millis * millis;
            least = Math.min(least, millis);
            most = Math.max(most, millis);
        }

        void write(StringBuilder out) {
            double average = count == 0 ? 0 : sum / count;
            double variance = count == 0 ? 0 : sumOfSquares / count - average * average;
            out.append("{\"latency\":{\"current\":").append(GoFloat.json(current));
            out.append(",\"average\":").append(GoFloat.json(average));
            out.append(",\"standardDeviation\":")
                    .append(GoFloat.json(Math.sqrt(Math.max(0, variance))));
            out.append(",\"minimum\":").append(GoFloat.json(least));
            out.append(",\"maximum\":").append(GoFloat.json(most));
            out.append("},\"counts\":{\"fail\":0,\"success\":").append(count).append("}}");
        }
    }

    /** Messages and bytes a second, over the last 200 messages. */
    private static final class Rate {
        private static final int CAPACITY = 200;
        private static final double NANOS_A_SECOND = 1e9;

        private final long[] atNanos = new long[CAPACITY];
        private final long[] sizes = new long[CAPACITY];
        private long count;

        void add(long bytes) {
            int place = (int) (count++ % CAPACITY);
            atNanos[place] = System.nanoTime();
            sizes[place] = bytes;
        }

        /** Writes the rates; writes nothing if the last message is older than a second. */
        void write(StringBuilder out, String prefix) {
            int size = (int) Math.min(count, CAPACITY);
            if (size < 2) {
                return;
            }
            long last = atNanos[(int) ((count - 1) % CAPACITY)];
            long first = atNanos[(int) ((count - size) % CAPACITY)];
            if (System.nanoTime() - last > NANOS_A_SECOND || last == first) {
                return;
            }
            double perSecond = NANOS_A_SECOND / (last - first);
            long bytes = 0;
            for (int i = 0; i < size; i++) {
                bytes += sizes[i];
            }
            out.append(",\"")
                    .append(prefix)
                    .append("PkgRate\":")
                    .append(GoFloat.json(size * perSecond));
            out.append(",\"").append(prefix).append("BandwidthRate\":");
            out.append(GoFloat.json(bytes * perSecond));
        }
    }
}
