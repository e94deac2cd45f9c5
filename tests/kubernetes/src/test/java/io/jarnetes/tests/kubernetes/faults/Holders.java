package io.jarnetes.tests.kubernetes.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.UpstreamPrograms;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Our etcdctl and upstream's, each holding a lock and keeping a lease alive with a password. Ours
 * must keep what upstream's keeps. The two renew at different moments, so upstream's TTL is the
 * shorter: an outage that it survives only by luck is no reason for ours to give up.
 */
final class Holders {
    private static final int OUR_TTL_SECONDS = 60;
    private static final int UPSTREAM_TTL_SECONDS = 40;

    /** A lock's key ends with its lease's ID, and keep-alive prints it. */
    private static final Pattern LEASE = Pattern.compile("(?m)^(?:lease |\\S+/)(\\p{XDigit}+)\\b");

    private record Holder(Program program, String lease) {}

    private record Pair(String command, Holder ours, Holder upstream) {}

    private final Installation cluster;
    private final Programs ours;
    private final Programs upstream;
    private final List<Pair> pairs = new ArrayList<>();
    private int started;

    Holders(Installation cluster, Programs ours) {
        this.cluster = cluster;
        this.ours = ours;
        String etcdctl = UpstreamPrograms.etcd("3.5.30", "etcdctl").toString();
        upstream = new Programs(List.of(), Map.of("etcdctl", List.of(etcdctl)));
        pairs.add(start("lock"));
        pairs.add(start("keep-alive"));
    }

    private Pair start(String command) {
        return new Pair(
                command,
                start(command, "our", ours, OUR_TTL_SECONDS),
                start(command, "upstream", upstream, UPSTREAM_TTL_SECONDS));
    }

    private Holder start(String command, String whose, Programs programs, int ttl) {
        String name = whose + "-" + command + "-" + ++started;
        String arguments =
                command.equals("lock")
                        ? "lock --ttl " + ttl + " " + name
                        : "lease keep-alive "
                                + leaseIn(
                                        Eventually.value(
                                                "a lease",
                                                () -> cluster.etcdctl("lease grant " + ttl)));
        String flags = cluster.etcdctlFlags() + " --user " + Installation.LOGIN + " ";
        Program program =
                cluster.start(name, programs.command("etcdctl", flags + arguments), _ -> {});
        return new Holder(
                program,
                Eventually.value("the first line of " + name, () -> leaseIn(program.output())));
    }

    private static String leaseIn(String output) {
        Matcher matcher = LEASE.matcher(output);
        assertThat(matcher.find()).as("a lease's ID in: %s", output).isTrue();
        return matcher.group(1);
    }

    /** Compares them on a healthy cluster, and starts a pair anew if upstream's has lost. */
    void check(Tally tally) throws IOException {
        for (int i = 0; i < pairs.size(); i++) {
            Pair pair = pairs.get(i);
            boolean kept = holds(pair.ours);
            if (holds(pair.upstream)) {
                assertThat(kept)
                        .as(
                                "upstream's etcdctl has kept its %s, and so must ours:\n%s",
                                pair.command, pair.ours.program.output())
                        .isTrue();
            } else {
                tally.add("locks and leases that upstream lost", 1);
                pair.ours.program.stop("KILL");
                pair.upstream.program.stop("KILL");
                pairs.set(i, start(pair.command));
            }
            tally.add("locks and leases that we " + (kept ? "kept" : "lost"), 1);
        }
    }

    private boolean holds(Holder holder) {
        String answer =
                Eventually.value(
                        "the TTL of " + holder.program,
                        () -> cluster.etcdctl("lease timetolive " + holder.lease));
        return holder.program.runs() && answer.contains("remaining");
    }
}
